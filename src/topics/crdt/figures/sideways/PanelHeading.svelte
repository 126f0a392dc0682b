<script lang="ts">
import type { Badge, Panel } from './panels.ts';

/** Title of a tree, with its rule and its verdict. */
interface Props {
  panel: Panel;
  /** End of the link between two replicas. Its start shows whether they are online. */
  link?: 'start' | 'end' | undefined;
}
const { panel, link }: Props = $props();
const { title, note, author } = $derived(panel);
const ONLINE: Badge = { text: 'online', tone: 'good' };
const badge = $derived(link === 'end' ? null : (panel.badge ?? (link && ONLINE)));
const [, symbol, words] = $derived(/^([✓✕] )?(.*)/s.exec(badge?.text ?? '')!);
</script>

<div class="heading">
  <b style:color={author === null ? undefined : `var(--${'abcde'[author]}-ink)`}>{title}</b>
  <span class="note">{note}</span>
  {#if link === 'start'}<i class={['link', { online: badge === ONLINE }]}></i>{/if}
  <span class="badge {badge?.tone}" hidden={!badge} data-shared-id="{title} {badge?.text}">
    <span class="symbol">{symbol}</span>{words}
  </span>
</div>

<style>
.heading {
  display: flex;
  align-items: center;
  gap: 10px;
  height: 32px;
  white-space: nowrap;
}
b {
  font: 800 16px var(--display);
  line-height: 1;
  letter-spacing: -0.02em;
  white-space: normal;
}
.note {
  color: var(--soft);
  font-size: 13px;
}
/* It crosses the gap between the panels, and ends before the other title. */
.link {
  flex: 1;
  margin-right: calc(-2 * var(--panel-padding) - var(--gap) + 4px);
  border-top: 2.5px dotted var(--edge);
}
.online {
  border-top: 2.5px solid var(--fresh);
}
.link + span {
  position: absolute;
  right: var(--panel-padding);
}
.plain {
  background: var(--card);
}
.badge {
  margin-left: auto;
  padding: 0 8px;
  border: 1.5px solid var(--edge);
  border-radius: 12px;
  font-size: 13px;
  font-weight: 700;
  line-height: 19px;
}
.active {
  border-color: var(--active-line);
  background: var(--active-wash);
}
.bad {
  border-color: var(--danger);
  background: color-mix(in oklab, var(--danger) 12%, var(--card));
  color: var(--danger-ink);
}
.good {
  border-color: var(--fresh);
  background: color-mix(in oklab, var(--fresh) 14%, var(--card));
  color: var(--fresh-ink);
}
/* Enlarged text leaves no room for the rule. */
:global([data-min-font]) .note {
  display: none;
}
@container (width < 540px) {
  .note {
    display: none;
  }
}
/* The badge moves down beside the start node. */
@container (width < 260px) {
  b {
    font-size: 14px;
  }
  .heading > .badge {
    position: absolute;
    top: 34px;
    right: 3px;
    padding: 0 4px;
    font-size: 12px;
    line-height: 17px;
  }
}
@container (width < 165px) {
  b {
    font-size: 13px;
  }
  .symbol {
    display: none;
  }
  /* A second line goes upwards, because the first run is directly below. */
  .heading > .badge {
    top: 50px;
    max-width: calc(100cqw - 56px);
    padding: 2px 3px;
    line-height: 11px;
    letter-spacing: -0.03em;
    white-space: normal;
    translate: 0 -100%;
  }
}
</style>
