import { expect, test } from 'vitest';
import { parseArticles } from '../content/parse-articles.ts';
import { readSections } from './article-sections.ts';
import { createLecture } from './lecture.ts';
import { findPosition, findStart, keepLastStops, listPositions, listScenes } from './positions.ts';

const point = (path: string, text: string, name = 'points') =>
  `<a class="${name}" data-points="x" href="/base/embed/paxos/${path}/">${text}</a>`;
const HTML = `<p>Two clients ask. Who wins?</p>
  <h2 id="votes">Votes</h2><p>Let them vote.</p>
  <div class="dock"><p class="key-frame">${point('vote/end', 'Unused')}</p>
  <p class="passage">A &lt; B splits. Then it ${point('vote/stuck', 'splits')}. That is bad.</p>
  <p>So <strong>a ballot needs exactly one proposer.</strong></p>
  <div><p class="question"><b class="kicker">Predict</b> Who? ${point('vote/stuck', 'See', 'to-frame')}</p><div><button>A</button><button>B</button></div></div>
  <p class="answer"><strong>B.</strong> It is later. Much. ${point('vote/end', 'See', 'to-frame')}</p></div>
  <div class="dock"><p class="key-frame">${point('duel/7', 'A duel')}</p></div>
  <h2 id="more">Going further</h2><p>${point('vote/end', 'More')}</p>`;

const findFigure = () => ({ topic: 'paxos', kind: 'Board' });

function createSlides(yaml = '', html = HTML) {
  const [article] = parseArticles({
    'a.mdx': '---\ntitle: T\ndescription: D\n---\n',
    'a.yaml': yaml,
  });
  return createLecture(article!, readSections(html, findFigure), findFigure).slides;
}

test('an article without edits is a whole lecture', () => {
  expect(createSlides()).toMatchObject([
    { title: 'T', points: ['D', expect.stringContaining('generated')] },
    { points: ['Two clients ask.', 'Who wins?'] },
    { title: 'Votes', anchor: 'votes', points: ['Let them vote.'] },
    {
      title: 'Then it splits.',
      figure: { topic: 'paxos', scenario: 'vote', stops: ['stuck'] },
      notes: expect.stringMatching(/^A < B.*proposer\.$/s),
    },
    { title: 'Who?', choices: ['A', 'B'] },
    { title: expect.stringMatching(/B\. It is later\.$/), figure: { stops: ['end'] } },
    { title: 'A duel', figure: { stops: ['7'] } },
    { points: ['So a ballot needs exactly one proposer.'] },
  ]);
});

test('a generated summary starts with the lesson', () => {
  expect(createSlides('ending: { lesson: L. }').at(-1)!.points).toEqual([
    'L.',
    expect.stringContaining('one proposer'),
  ]);
});

test('a slide has the marks of its pointer, unless it is a question or has its own', () => {
  const html = HTML.replace('vote/stuck/">', 'vote/stuck/" data-at="R1, R2">');
  const marks = { at: 'R1, R2', note: 'splits' };
  expect(createSlides('', html)[3]!.figure!.marks).toEqual(marks);
  const slides = createSlides(
    `lecture:
    sections:
      Votes:
        slides:
          - { at: vote/stuck, title: A }
          - { at: vote/stuck, title: B, choices: [Yes, No] }
          - { at: vote/stuck, title: C, show: timeline }
          - { at: vote/stuck, title: D, marks: false }
          - { at: vote/stuck, title: E, marks: { at: R0 } }`,
    html,
  );
  expect(slides.flatMap(({ figure }) => (figure ? [figure.marks] : []))).toEqual([
    marks,
    undefined,
    undefined,
    undefined,
    { at: 'R0' },
  ]);
});

test('the data file replaces, omits and marks slides', () => {
  const slides = createSlides(`lecture:
    broken: { vote: no proposer }
    summary: [S]
    sections:
      Votes:
        opening: [O]
        slides: { vote/stuck: false, vote/stuck/2: Which?, vote/end: false }
        conclusion: { title: C, points: [P] }`);
  expect(slides.slice(2)).toMatchObject([
    { points: ['O'] },
    { title: 'Which?', flaw: 'no proposer' },
    { title: 'A duel', flaw: undefined },
    { title: 'C', points: ['P'] },
    { points: ['S'] },
  ]);
});

test('a list of slides replaces those of a section, and the lecture ends with its sources', () => {
  const slides =
    createSlides(`sources: [{ title: A, by: X, url: 'https://a.example/' }, { title: B, by: Y, url: 'https://b.example/' }]
lecture:
    broken: { other: no disk }
    summary: [S]
    sources: [B]
    sections:
      Introduction: { slides: [] }
      Votes:
        title: Voting
        slides:
          - { at: vote/0, title: Start, text: A **quorum** decides. }
          - { at: vote/end, title: Who?, choices: [1, 2], show: timeline, from: 3 }
          - { at: other/end, title: Other, notes: N }
          - { title: Table, table: [[a, b], [1, '']] }`);
  expect(slides).toMatchObject([
    { points: ['D'] },
    { section: 'Voting', caption: 'A quorum decides.', terms: ['quorum'], notes: 'Let them vote.' },
    {
      figure: {
        scenario: 'vote',
        kind: 'Board',
        query: 'show=timeline',
        stops: ['end'],
        from: '3',
      },
      caption: '',
      choices: ['1', '2'],
      notes: 'B. It is later. Much.',
    },
    { flaw: 'no disk', notes: 'N' },
    {
      table: [
        ['a', 'b'],
        ['1', ''],
      ],
    },
    { points: ['S'] },
    { points: ['B (Y)'], link: '/articles/a/' },
  ]);
});

test('no slide has a footnote, or announces code, a table or a list', () => {
  const html = `<h2 id="a">A</h2><p>One.<sup><a data-footnote-ref>1</a></sup> Run it.</p><pre>ls</pre>
    <h2 id="b">B</h2><p>Two. There are three, and they are:</p><ul><li>x</li></ul>
    <h2 id="c">C</h2><p>The table has all levels. Three.</p>
    <section data-footnotes><h2>Footnotes</h2><ol><li><p>Note <a>↩</a></p></li></ol></section>`;
  const points = createSlides('', html).map(({ points }) => points);
  expect(points.slice(1, -1)).toEqual([['One.'], ['Two.'], ['Three.']]);
});

test('no slide refers to a control or a picture that it lacks, or ends with a colon', () => {
  const html = `<h2 id="a">A</h2><p>The figure has two servers. To test yours, paste it there.</p>
    <p>It returns. fsync ${point('vote/end', 'then waits')} for the disk:</p><pre>fsync(f)</pre>`;
  expect(createSlides('', html).slice(1, -1)).toMatchObject([
    { points: ['The next figure has two servers.'], notes: 'The next figure has two servers.' },
    { title: 'fsync then waits for the disk.' },
  ]);
});

test.each([
  ['sections: { Votes: { slides: [{ at: vote, title: X }] } }', 'scenario/frame'],
  ['sections: { Votes: { slides: [{ at: vote/0, title: X, txt: Y }] } }', 'text'],
  ['sections: { Vote: {} }', 'Votes'],
  ['sections: { Votes: { slides: { vote/x: X } } }', 'vote/stuck/2'],
  ['broken: { votes: X }', 'duel'],
])('the wrong name in “%s” is reported with its line and the valid ones', (line, valid) => {
  expect(() => createSlides(`lecture:\n  ${line}`)).toThrow(RegExp(`a.yaml:2: .*${valid}`));
});

test('slides of one run share a scene, and any address opens a slide', () => {
  const slides = createSlides();
  expect(listScenes(slides)).toEqual([
    { first: 3, last: 5 },
    { first: 6, last: 6 },
  ]);
  const found = ['', '#4', '#4.9', '#99', '#x'].map((hash) =>
    findPosition(listPositions(slides), hash),
  );
  expect(found).toEqual([0, 3, 3, 7, 0]);
});

test('a press plays a new run from its start, and a known run from where it was left', () => {
  const shows = (scenario: string, stops: string[], rest = {}) => ({
    title: '',
    section: '',
    figure: { ...findFigure(), scenario, query: '', stops, ...rest },
  });
  const slides = [
    shows('duel', ['5', '9']),
    shows('duel', ['12']),
    { title: '', section: '' },
    shows('duel', ['14']),
    shows('duel', ['20'], { query: 'show=timeline' }),
    shows('duel', ['20'], { query: 'a=own' }),
    shows('vote', ['8'], { from: '6' }),
    shows('other', ['3', '4'], { query: 'ask=1' }),
  ];
  const starts = listPositions(slides)
    .filter(({ slide }) => slide !== 2)
    .map((position) => findStart(slides, position))
    .map(({ from, hasLeadIn }) => (hasLeadIn ? `show ${from}` : from));
  expect(starts).toEqual(['show 0', '5', '9', 'show 12', 'show 14', 'show 0', 'show 6', '3', '3']);
  const printed = keepLastStops(slides).map(({ figure }) => figure?.stops);
  expect([printed[0], printed.at(-1)]).toEqual([['9'], ['3', '4']]);
});

test('notes have the code that they announce, and nothing that only the article’s page offers', () => {
  const html = `<h2 id="a">A</h2><p>Locks wait. This article is a game. It has levels.</p>
    <p>You can <a href="/play/x/">play it</a>. A host may try <a href="/pieces/y/">guessing</a>.</p>
    <p>Run this:</p><pre><code><span>a &lt; b</span></code></pre>
    <p>Reads repeat. The figure has tiles. Each is a run.</p>`;
  expect(createSlides('', html)[1]!.notes!.split(/\n+/)).toEqual([
    'Locks wait.',
    'A host may try guessing.',
    'Run this:',
    'a < b',
    'Reads repeat.',
  ]);
});
