// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package source reconciles WorkItemSources: it creates a WorkItem for each date found in the selected objects.
//
// The queue holds two kinds of request. A source request compiles the source's rules, starts and stops the watches
// (feeds) and writes the status. An object request, named "SOURCE/OBJECT", syncs the items of one object, as decided by
// internal/rules/datesource.
//
// The caches only determine whether there is work to do. Safety does not depend on them: updates use the
// resourceVersion that was read, item names are derived from the object and its date, and before creating an item the
// controller checks the API server for items missing from the cache. It lists a namespace's items at most once a
// minute, and reads an object's items individually if the cache lacks any of them.
//
// Of several sources with the same spec, only one has items for an object. A source adopts the items of a deleted one that
// are for the same work, so a rename repeats nothing.
//
// The feeds watch the kinds that sources name, namespaces and the metadata of CRDs. Of Secrets they watch only the
// metadata. A source with spec.certificates has separate feeds, which keep only certificates and safe metadata. A source with
// spec.prometheus has a feed that polls, and whose objects are series.
//
// Only this package writes WorkItemSource.status.
package source
