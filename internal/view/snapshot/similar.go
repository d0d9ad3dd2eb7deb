// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package snapshot

// FindSimilar returns the entry of names that is closest to a misspelled name, or "" if none is close. The first wins a
// tie.
func FindSimilar(name string, names []string) string {
	maxDistance := len(name)/4 + 1
	best := ""
	bestDistance := maxDistance + 1
	for _, other := range names {
		if other == "" || other == name {
			continue
		}
		if d := editDistance(name, other); d < bestDistance {
			best = other
			bestDistance = d
		}
	}
	return best
}

// editDistance returns the Levenshtein distance between a and b.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0] // The cell above and to the left.
		row[0] = i + 1
		for j := range len(b) {
			substitution := diagonal
			if a[i] != b[j] {
				substitution++
			}
			diagonal = row[j+1]
			row[j+1] = min(substitution, diagonal+1, row[j]+1)
		}
	}
	return row[len(b)]
}
