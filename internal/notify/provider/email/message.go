// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"fmt"
	"html/template"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// maxBody is the payload size limit in bytes.
const maxBody = 20000

// content is the payload that is frozen in the outbox.
type content struct {
	Subject string `json:"subject"`
	// Importance is "high" or empty.
	Importance string `json:"importance,omitempty"`
	// Text and HTML are alternative forms of the same body.
	Text string `json:"text"`
	HTML string `json:"html"`
}

// renderPayload renders the payload for an event within maxBody.
func renderPayload(event message.Event) string { return message.Fit(event, maxBody, encodePayload) }

func encodePayload(event message.Event) string {
	notice := event.Notice()
	if due := notice.DueText(); due != "" {
		notice.Facts = append([]message.Fact{{Name: "Due", Value: due}}, notice.Facts...)
	}
	notice.Description = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(notice.Description)
	c := content{Subject: notice.Headline, Text: renderText(notice), HTML: renderHTML(notice)}
	if urgent := event.Data.Priority == "High" || event.Data.Priority == "Critical"; urgent && event.Type != message.TypeCleared {
		c.Importance = "high"
	}
	body, err := message.JSON(c)
	if err != nil {
		panic("encoding strings cannot fail: " + err.Error())
	}
	return body
}

func renderText(notice message.Notice) string {
	var b strings.Builder
	for _, fact := range notice.Facts {
		fmt.Fprintf(&b, "%s: %s\n", fact.Name, fact.Value)
	}
	if notice.Description != "" {
		fmt.Fprintf(&b, "\n%s\n", notice.Description)
	}
	if notice.AnswerURL != "" {
		fmt.Fprintf(&b, "\n%s:\n%s\n", message.AnswerTitle, notice.AnswerURL)
	}
	for _, link := range notice.Links {
		if link.Title == link.URL {
			fmt.Fprintf(&b, "\n%s\n", link.URL)
			continue
		}
		fmt.Fprintf(&b, "\n%s:\n%s\n", link.Title, link.URL)
	}
	for _, action := range notice.Actions {
		fmt.Fprintf(&b, "\n%s:\n%s\n", action.Label, action.Command)
	}
	return b.String()
}

// htmlTemplate is the HTML body. It sets no text or background colours, so the mail client's light or dark theme
// applies. Line breaks are <br> elements because some clients ignore styles. Each user-supplied text has its own
// block, which confines bidirectional control characters.
var htmlTemplate = template.Must(template.New("").Funcs(template.FuncMap{
	"lines": func(s string) []string { return strings.Split(s, "\n") },
	"title": func() string { return message.AnswerTitle },
}).Parse(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>{{.Headline}}</title>
</head>
<body>
<div style="font-family:sans-serif;font-size:16px;line-height:1.5">
<table>
{{- range .Facts}}
<tr><td style="padding-right:12px;vertical-align:top">{{.Name}}</td><td dir="auto"><b>{{.Value}}</b></td></tr>
{{- end}}
</table>
{{- with .Description}}
<p dir="auto" style="white-space:pre-wrap">{{range $i, $line := lines .}}{{if $i}}<br>{{end}}{{$line}}{{end}}</p>
{{- end}}
{{- with .AnswerURL}}
<p><a href="{{.}}" style="display:inline-block;padding:10px 24px;border:2px solid;border-radius:8px;font-weight:bold;text-decoration:none">{{title}}</a></p>
{{- end}}
{{- range .Links}}
<p dir="auto"><a href="{{.URL}}">{{.Title}}</a></p>
{{- end}}
{{- range .Actions}}
<p style="margin-bottom:4px">{{.Label}}:</p>
<pre style="margin-top:0;padding:8px;border:1px solid #888;font-family:monospace;white-space:pre-wrap">{{.Command}}</pre>
{{- end}}
</div>
</body>
</html>
`))

func renderHTML(notice message.Notice) string {
	var b strings.Builder
	if err := htmlTemplate.Execute(&b, notice); err != nil {
		panic("filling a page with strings cannot fail: " + err.Error())
	}
	return b.String()
}
