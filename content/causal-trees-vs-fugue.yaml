terms:
  "Why indexes fail": operational transformation
  "Character IDs and convergence": Lamport timestamps, replicas
  "Fractional indexing": LSEQ
  "The causal tree": left origin, RGA, Automerge
  "Interleaving in a causal tree": adding lines at the top
  "Fugue’s rule": right origin, left and right children
  "Tombstones: deleting a character": tombstone
  "In practice: choosing a library": Automerge, Yjs, Loro, Diamond Types
  "Going further": undo, typing backwards, YATA, FugueMax, memory, Eg-walker, editor bindings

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
    system: Tombstones, which can be removed only when no present or future operation can refer to them.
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
    url: https://doi.org/10.1145/1832772.1832777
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
  chain-still: chain
  rule-still: rule
  trace-still: trace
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
lecture:
  broken:
    index-in-turn: operations use plain indexes
    by-index: operations use plain indexes
    delete-drop-children: no tombstones
    delete-to-start: no tombstones
    delete-to-parent: no tombstones
  sections:
    Introduction:
      opening:
        - Ada and Ben each have a replica, their own copy of a shopping list.
        - Offline, Ada adds fruit at the top, and then the heading “FRUIT”. Ben does the same with “BAKERY”.
        - A conflict-free replicated data type (CRDT) merges these concurrent edits, so that both replicas converge on one text.
        - But the apples end up under “BAKERY”. Why?
      slides:
        two-lists/merged: A causal tree gives both phones the same list, but it interleaves Ada’s lines with Ben’s.
        two-lists-fugue/merged: Given the same edits, Fugue keeps each author’s lines together.
    Why indexes fail:
      opening:
        - A replica sends each edit to the others as an operation.
        - "The obvious way to describe an insertion is by its index: “insert m at index 3”."
      slides:
        index-in-turn/merged: "Indexes work as long as the authors take turns: “tea” becomes “steam” on both replicas."
        by-index/typed: If Ben types before Ada’s “s” has arrived, he inserts his “m” at index 3.
        by-index/merged: Ada’s “s” has shifted her text, so she gets “stema”. An index is valid only for the text that its author saw.
    Character IDs and convergence:
      opening:
        - A text CRDT gives each character an ID that never changes, such as 4B.
        - "The letter names the replica: A for Ada, and B for Ben."
        - The number is a timestamp, one higher than the highest that the replica has seen.
      slides:
        by-id/typed: "Ben’s operation names the character before his cursor instead of an index: “insert m after 3A”."
        by-id/merged: Character 3A has moved in Ada’s text, but it has kept its ID, so both replicas converge on “steam”.
    Fractional indexing:
      opening:
        - If two authors insert at the same place, whose text comes first?
        - Fractional indexing gives each character a number between those of its neighbours, and sorts by number.
      slides:
        fractional/first-word: Ada types “milk” into an empty text. Each letter gets a random number between the previous one and 1.
        fractional/merged/2: The replicas converge on a useless text, because a number does not record which characters were typed together.
    The causal tree:
      opening:
        - A new character becomes a child of its left origin, the character before the cursor.
        - Siblings are sorted by timestamp and then by replica ID, highest first.
        - To read the text, read a node, and then the whole subtree of each child in turn.
      slides:
        milk-and-eggs/typed: In a word that is typed forwards, each character is the only child of the previous one, so the word is a chain.
        milk-and-eggs/first-letter: Ben’s “e” becomes a sibling of Ada’s “m”. Their timestamps are equal, so the replica IDs put “e” first.
        milk-and-eggs/merged: One comparison orders both chains, so a causal tree does not interleave words that were typed forwards.
    Interleaving in a causal tree:
      opening:
        - So why did the shopping list interleave?
        - Ada and Ben added their lines backwards, each above the previous one.
        - From here on, one node stands for a run of characters that were typed one after another.
      slides:
        tunnel/three-lines: Ada types each line at the top of the list, so all three are children of the start node.
        tunnel/apart: Only timestamps hold each list in order. Nothing in Ada’s tree says that “apples” belongs under “FRUIT”.
        tunnel/arrived: After the merge, all six lines are siblings. “BAKERY” at timestamp 12 lands between “FRUIT” at 16 and “apples” at 9.
    Fugue’s rule:
      opening:
        - Fugue also uses the right origin, the character directly after the left origin, even if it is deleted.
        - If the left origin has no right child, the new character becomes its right child.
        - Otherwise the new character becomes a left child of the right origin.
        - To read the text, read a node’s left subtrees, then the node, and then its right subtrees.
      slides:
        fugue-rule/a: Ada types “a” into the empty text. The start node has no right child, so “a” becomes that child.
        fugue-rule/at: Ada types “t” after “a”, which has no right child. So “t” becomes the right child of “a”.
        fugue-rule/cat: Ada types “c” before “a”. The start node already has a right child, so “c” becomes a left child of “a”.
        fugue-rule/cart: Ada types “r” between “a” and “t”. Since “a” has a right child, “r” becomes a left child of “t”.
    Why Fugue does not interleave:
      opening:
        - We now give Fugue the keystrokes of the shopping list.
        - "The trees lie on their sides: a left child (L) is above its parent, and a right child (R) below it."
      slides:
        tunnel-fugue/two-lines: Ada types “apples” above “bananas”, so Fugue makes it a left child of “bananas”.
        tunnel-fugue/apart: Each author’s lines form a chain of left children. Only the oldest line is attached to the start node.
        tunnel-fugue/arrived: Ada’s lines reach Ben as one subtree, so one comparison of replica IDs orders both lists.
        tunnel-fugue/merged: The two trees differ only in the parents of the four lines that were inserted above another line.
      conclusion:
        title: One passage is one subtree
        points:
          - Whatever Ada types at one place descends from her first character, forwards or backwards.
          - Ben has not seen that character, so nothing that he types descends from it.
          - A subtree is read without interruption, so his text cannot enter hers.
    "Tombstones: deleting a character":
      opening:
        - Both replicas have “cat”. Ada deletes “a”, while Ben inserts “r” after it.
        - Ben’s operation names the deleted character, so Ada must still be able to find it.
        - Both algorithms keep it in the tree as a tombstone, which is left out of the text.
      slides:
        delete-tombstone/merged: With a tombstone for “a”, both replicas converge on “crt”.
        delete-drop-children/merged: If a deletion removes the node with its subtree, the rest of the word is lost.
        delete-to-start/deleted: If a deleted node’s children move to the start node, they jump to the front of the text.
        delete-to-parent/merged: "If the children move to the deleted node’s parent, the replicas diverge: Ada cannot tell where “r” belongs."
        delete-tombstone/merged/2: A tombstone has to stay for as long as any replica’s operation can still refer to it.
    "In practice: choosing a library":
      opening:
        - Automerge orders text as a causal tree does, so lists that are written newest first can interleave.
        - Yjs keeps such lists intact, unless an author changes replica, for example by reloading the page.
        - Loro and Diamond Types order text as Fugue or its variant FugueMax does.
        - None of the four interleaves text that was typed forwards.
      slides:
        tunnel-fugue/merged: Automerge would interleave the list, as on the left. Loro would keep each author’s lines together, as on the right.
  summary:
    - Character IDs make replicas converge, but do not make the merged text readable.
    - A causal tree records only the left neighbour, so backward insertions become siblings, which can interleave.
    - Fugue also uses the right neighbour, so the text that an author types at one place stays in one subtree.
