Say in two or three short paragraphs what the figure has just shown, and why it is so. A sentence can point to a frame by its label: <Point topic="pieces" scenario="__id__" figureId="piece" frame="first">A writes first</Point>.

<aside>

## In practice

- Name the product, its setting, and what the reader should do.

</aside>
