// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/token"

	"github.com/golangci/plugin-module-register/register"
	"golang.org/x/tools/go/analysis"
)

func init() {
	register.Plugin("plainheader", func(any) (register.LinterPlugin, error) { return plainHeader{}, nil })
}

// plainHeader is a linter that allows only a declaration before the condition of an if or switch statement.
// gocritic's initClause comes close, but it accepts assignments.
type plainHeader struct{}

func (plainHeader) GetLoadMode() string { return register.LoadModeSyntax }

func (plainHeader) BuildAnalyzers() ([]*analysis.Analyzer, error) {
	analyzer := &analysis.Analyzer{
		Name: "plainheader",
		Doc:  "reports side effects in the header of an if or switch statement",
		Run:  checkHeaders,
	}
	return []*analysis.Analyzer{analyzer}, nil
}

func checkHeaders(pass *analysis.Pass) (any, error) {
	for _, file := range pass.Files {
		for node := range ast.Preorder(file) {
			statement := initStatement(node)
			if statement != nil && !isDeclaration(statement) {
				pass.Reportf(statement.Pos(), "a header may only declare variables; move this statement before the if or switch")
			}
		}
	}
	return nil, nil
}

// initStatement returns the statement before the semicolon of an if or switch header, or nil if there is none.
func initStatement(node ast.Node) ast.Stmt {
	switch node := node.(type) {
	case *ast.IfStmt:
		return node.Init
	case *ast.SwitchStmt:
		return node.Init
	case *ast.TypeSwitchStmt:
		return node.Init
	default:
		return nil
	}
}

func isDeclaration(statement ast.Stmt) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	return ok && assignment.Tok == token.DEFINE
}
