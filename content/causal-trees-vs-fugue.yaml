terms:
  "Why indexes fail": operational transformation
  "Character IDs and convergence": Lamport timestamps, replicas
  "Fractional indexing": LSEQ
  "The causal tree": left origin, RGA, Automerge
  "Interleaving in a causal tree": adding lines at the top
  "Fugue’s rule": right origin, left and right children
  "Tombstones: deleting a character": tombstone
  "In practice: choosing a library": Automerge, Yjs, Loro, Diamond Types
  "Going further": typing backwards, YATA, FugueMax, memory, Eg-walker, editor bindings

decisions:
  - topic: Characters
    system: An element is a UTF-16 code unit, a code point or a run of them, depending on the library.
    ours: One grapheme in the editors, so that an emoji is never split; one code point in an editing trace.
  - topic: Causal tree
    system: Grishchenko’s original sorts siblings by what their authors had seen. Archagon’s version uses Lamport timestamps, and Automerge’s RGA gives the same order.
    ours: Lamport timestamps. Tested against Automerge on 2,000 random histories with deletions.
  - topic: Fractional indexing
    system: A position is a string or a list of integers of any length. Logoot and LSEQ add the replica ID, and differ in where they pick a position in a gap.
    ours: A floating-point number at a random point 20% to 40% into the gap.
  - topic: Replica IDs
    system: Random numbers or hashes.
    ours: The authors’ initials, in a fixed order that you can change to see its effect on ties.
  - topic: Delivery
    system: Networks lose, duplicate and reorder messages.
    ours: Causal delivery without loss. An early operation is buffered, and a duplicate is ignored.
  - topic: YATA
    system: Yjs stores runs of characters and discards deleted content. In a text, it moves the cursor past tombstones before inserting.
    ours: One element per character. Yjs texts and Yjs lists are separate algorithms here, because a list does not move the cursor.
  - topic: Deletion
    system: Tombstones, which some libraries remove once every replica has received the deletion.
    ours: Tombstones are kept forever, except under the faulty deletion rules.
  - topic: Operational transformation
    system: There are many algorithms, and most need a server that puts all operations in one order.
    ours: Two replicas, as in Jupiter. Operations are transformed as in ShareDB’s text type.
  - topic: Eg-walker
    system: Stores runs in B-trees, and traverses the event graph in an order that minimizes backtracking.
    ours: One element per character, processed in order of arrival and sorted as in Fugue.

sources:
  - title: "The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing"
    by: Matthew Weidner, Martin Kleppmann, IEEE TPDS 2025
    url: https://arxiv.org/abs/2305.00583
    note: Defines Fugue, FugueMax and maximal non-interleaving. We follow the sal project’s quotations of version 3 for the definitions, and the authors’ code for Fugue.
  - title: "mweidner037/fugue"
    by: Matthew Weidner
    url: https://github.com/mweidner037/fugue
    note: Both algorithms in their simplest form, and the measurements.
  - title: "The sal project’s notes on maximal non-interleaving"
    by: fplaunchpad
    url: https://github.com/fplaunchpad/sal/blob/main/whiteboard/fugue-maximal-noninterleaving.md
    note: Quotes Definition 4 and Lemma 5, and explains why they must include tombstones.
  - title: "Data Laced with History: Causal Trees and Operational CRDTs"
    by: Alexei Baboulevitch (Archagon), 2018
    url: http://archagon.net/blog/2018/03/24/data-laced-with-history/
    note: Causal trees with Lamport timestamps, weave and weft.
  - title: Deep Hypertext with Embedded Revision Control Implemented in Regular Expressions
    by: Victor Grishchenko, WikiSym 2010
    url: https://github.com/gritzko/ctre
    note: The first causal tree, kept in one Unicode string and merged with regular expressions.
  - title: Causal Trees
    by: farley.ai
    url: https://www.farley.ai/posts/causal
    note: An interactive causal tree with two clients.
  - title: Interleaving Anomalies in Collaborative Text Editors
    by: Martin Kleppmann and others, PaPoC 2019
    url: https://doi.org/10.1145/3301419.3323972
    note: Shows that Logoot and LSEQ interleave words that are typed forwards.
  - title: "Yjs: INTERNALS.md"
    by: Kevin Jahns and others
    url: https://github.com/yjs/yjs/blob/main/INTERNALS.md
    note: Yjs is an improved YATA, with right origins.
  - title: "reference-crdts"
    by: Joseph Gentle
    url: https://github.com/josephg/reference-crdts
    note: YATA, Sync9, RGA and Fugue as scans of one list.
  - title: "Collaborative Text Editing with Eg-walker: Better, Faster, Smaller"
    by: Joseph Gentle, Martin Kleppmann, EuroSys 2025
    url: https://arxiv.org/abs/2409.14252
    note: The algorithm, and its merge times compared with OT and CRDTs. The Makefile is their trace A2.
  - title: "eg-walker-reference"
    by: Joseph Gentle
    url: https://github.com/josephg/eg-walker-reference
    note: A short implementation, with 1,000 test histories.
  - title: "High-Latency, Low-Bandwidth Windowing in the Jupiter Collaboration System"
    by: David A. Nichols and others, UIST 1995
    url: https://doi.org/10.1145/215585.215706
    note: Operational transformation between two parties, as in our simulation.

formerIds:
  steps: fan
  after-whom: the-causal-tree
  causal-trees-after-whom: the-causal-tree
  term-causal-predecessor: the-causal-tree
  a-fan-shuffles: interleaving-in-a-causal-tree
  interleaving-a-fan-shuffles: interleaving-in-a-causal-tree
  a-chain-cannot: fugues-rule
  fugue-a-chain-cannot: fugues-rule
  why-the-ghost-stays: tombstones-deleting-a-character
  tombstones-why-the-ghost-stays: tombstones-deleting-a-character
  what-ids-decide: when-replica-ids-break-ties
  ties-what-ids-decide: when-replica-ids-break-ties
  two-neighbours-one-place: fuguemax-and-the-limits-of-non-interleaving
  fuguemax-two-neighbours-one-place: fuguemax-and-the-limits-of-non-interleaving
  term-replica-ids: character-ids-and-convergence
  what-it-costs: what-a-text-crdt-costs
  eg-walker-a-tree-for-the-fork-alone: eg-walker-a-temporary-tree
  it-looks-wrong-whose-fault-is-it: diagnosing-a-bad-merge
  own-case: diagnosing-a-bad-merge
  which-library-does-what: in-practice-choosing-a-library
  choosing-a-library: in-practice-choosing-a-library
  in-practice-diagnosing-a-bad-merge: diagnosing-a-bad-merge
