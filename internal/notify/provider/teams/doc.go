// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package teams posts cards to a channel or chat in Microsoft Teams, through a workflow that
// begins when its URL is called.
//
// The workflow answers before it has posted, so that an acceptance does not prove that
// somebody can read the card. What Teams would refuse afterwards must therefore not be sent:
// a card that is too long, or more cards than it takes.
package teams
