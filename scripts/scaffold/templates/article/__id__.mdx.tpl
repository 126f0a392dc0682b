---
title: __TITLE_YAML__
description: The word that people search for, and the surprise, in at most 160 characters.
subject: streams
ending:
  lesson: A buffer absorbs a burst, but not a producer that is always faster.
  picture:
    at: uneven/full
    caption: Once the buffer is full, the producer has to wait.
order: __order__
published: __date__
---

Open with the moment where intuition fails, and define the <Term headword="__HEADWORD__" definition="One sentence for the glossary.">subject</Term>. This draft has a bounded buffer in it, so that there is something to run: replace it by your own engine.

<Figure topic="__id__" scenario="uneven" from={0} frame="full" prompt="A producer makes items faster than a consumer takes them." buttonLabel="Fill the buffer" />

## The first thing to see

A producer makes items and a consumer takes them. Between them is a buffer with four places.

As long as <Point frame="first-taken">items leave as fast as they come</Point>, the buffer is hardly needed.

Then the producer runs ahead, and <Point frame="full">the buffer is full</Point>. From here on, the buffer decides who waits.
