// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package snapshot

// Similar finds the name that was probably meant by one that does not exist; empty if none is
// close. Of two that are as close it is the first.
func Similar(name string, names []string) string {
	best, closest := "", len(name)/4+1
	for _, other := range names {
		if d := editDistance(name, other); d > 0 && (d < closest || (d == closest && best == "")) {
			best, closest = other, d
		}
	}
	return best
}

// editDistance is how many letters have to be added, left out or changed to make one word of the
// other.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0] // What stood left of and above the present place.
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
