import { formatCount } from '#core/format.ts';
import {
  createId,
  EDITOR_PATH,
  type Edit,
  editMyTalk,
  getEditorPath,
  isEmpty,
  listItems,
  type MyTalk,
  type TalkItem,
  type TalkSection,
} from './my-talk.ts';
import type { SlideFigure } from './talk.ts';

/**
 * Edits of the reader's talk. A place is the ID of the slide or section heading that something
 * follows. An edit of what another tab has removed changes nothing.
 */

const editSections =
  (edit: (section: TalkSection) => TalkSection): Edit =>
  (talk) => ({ ...talk, sections: talk.sections.map(edit) });

/** Lists the IDs of all headings and of the slides below them, in order. */
const listPlaces = ({ sections }: MyTalk): readonly string[] =>
  sections.flatMap(({ id, items }) => [id, ...items.map((item) => item.id)]);

/** Returns the place that a slide has now. */
export function findPlace(talk: MyTalk, id: string): string | undefined {
  const places = listPlaces(talk);
  return places[places.indexOf(id) - 1];
}

export const insertSection =
  (section: TalkSection, index = Infinity): Edit =>
  (talk) => ({ ...talk, sections: talk.sections.toSpliced(index, 0, section) });

/** Inserts slides at a place; at the end if the talk has no such place. */
export const insertItems =
  (added: readonly TalkItem[], place?: string): Edit =>
  (talk) => {
    const places = listPlaces(talk);
    const after = places.find((id) => id === place) ?? places.at(-1);
    if (!after) return insertSection({ id: createId(), title: '', items: added })(talk);
    return editSections((section) => {
      const index = section.items.findIndex(({ id }) => id === after);
      if (index < 0 && section.id !== after) return section;
      return { ...section, items: section.items.toSpliced(index + 1, 0, ...added) };
    })(talk);
  };

export const removeItem = (id: string): Edit =>
  editSections((section) => ({
    ...section,
    items: section.items.filter((item) => item.id !== id),
  }));

export const placeItem =
  (id: string, place: string | undefined): Edit =>
  (talk) => {
    const item = listItems(talk).find((each) => each.id === id);
    if (!item || !place || place === id) return talk;
    return insertItems([item], place)(removeItem(id)(talk));
  };

/** Moves a slide past its neighbour, or past a heading into the adjacent section. */
export const moveItem =
  (id: string, by: 1 | -1): Edit =>
  (talk) => {
    const places = listPlaces(talk);
    return placeItem(id, places[places.indexOf(id) + (by > 0 ? 1 : -2)])(talk);
  };

export const updateItem =
  (id: string, fields: Partial<TalkItem>): Edit =>
  (talk) => {
    const update = (item: TalkItem): TalkItem => (item.id === id ? { ...item, ...fields } : item);
    const edit = editSections((section) => ({ ...section, items: section.items.map(update) }));
    return { ...edit(talk), cover: update(talk.cover) };
  };

export const renameSection = (id: string, title: string): Edit =>
  editSections((section) => (section.id === id ? { ...section, title } : section));

export const removeSection =
  (id: string): Edit =>
  (talk) => ({ ...talk, sections: talk.sections.filter((section) => section.id !== id) });

export const moveSection =
  (id: string, by: 1 | -1): Edit =>
  (talk) => {
    const index = talk.sections.findIndex((section) => section.id === id);
    if (index < 0) return talk;
    return insertSection(talk.sections[index]!, Math.max(0, index + by))(removeSection(id)(talk));
  };

/** Appends the sections of another talk. A talk without a title also takes its title slide. */
export const appendTalk =
  (other: MyTalk): Edit =>
  (talk) => {
    const isUntitled = isEmpty({ ...talk, speaker: '', sections: [] });
    const home = talk.home === EDITOR_PATH ? other.home : talk.home;
    // An anchor names a heading in the home page of its own talk.
    const adopt = (item: TalkItem): TalkItem => ({
      ...item,
      id: createId(),
      anchor: other.home === home ? item.anchor : undefined,
    });
    const added = other.sections.map(({ title, items }) => ({
      id: createId(),
      title,
      items: items.map(adopt),
    }));
    return {
      ...talk,
      home,
      speaker: talk.speaker || other.speaker,
      cover: isUntitled ? adopt(other.cover) : talk.cover,
      sections: [...talk.sections, ...added],
    };
  };

/** Longest title that the Embed panel gives a slide. */
export const MAX_TITLE_LENGTH = 120;

export interface NewItem extends SlideFigure {
  readonly title: string;
}

export interface AddResult {
  readonly message: string;
  /** Path of the list, at the first new slide if there is one. */
  readonly path: string;
}

/** Returns the place before the closing section of a lecture, which has its summary and sources. */
function findClosingPlace(talk: MyTalk): string | undefined {
  const last = talk.sections.at(-1);
  return last?.title === 'Summary' ? findPlace(talk, last.id) : undefined;
}

/** Returns the marked place, unless its slide or section has been removed. */
const findMarkedPlace = (talk: MyTalk): string | undefined =>
  listPlaces(talk).find((id) => id === talk.addsAfter);

/** Adds all of the figures or none: at the marked place, before the closing section, or at the end. */
export function addToMyTalk(figures: readonly NewItem[]): AddResult {
  const added = figures.map(({ title, ...figure }) => ({ id: createId(), title, figure }));
  try {
    const items = listItems(
      editMyTalk((talk) => ({
        ...insertItems(added, findMarkedPlace(talk) ?? findClosingPlace(talk))(talk),
        addsAfter: undefined,
      })),
    );
    const first = items.findIndex(({ id }) => id === added[0]!.id) + 1;
    const numbers =
      added.length > 1 ? `slides ${first} to ${first + added.length - 1}` : `slide ${first}`;
    const stops = formatCount(figures.flatMap((figure) => figure.stops).length, 'stop');
    return {
      message: `Added as ${numbers} of ${items.length}, with ${stops}.`,
      path: getEditorPath({ slide: String(first) }),
    };
  } catch (error) {
    return { message: (error as Error).message, path: EDITOR_PATH };
  }
}
