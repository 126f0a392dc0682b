/** Chooses the control that takes the keyboard focus from one that is gone or disabled. */

/** Parts of a figure with the actions of its stage. */
const STAGE_PARTS = '.stage, .side > :not(.settings), .figure-controls';
/** Parts after whose controls the reader goes on stepping, or in a game goes on moving. */
const BAR_PARTS = 'footer, .anchor, .branches, .extra-controls, .tray';
const ACTIONS = `:is(${STAGE_PARTS}) :is(button, [role=button])`;
const TOGGLES = '[aria-pressed], [aria-expanded], [aria-checked]';

/** Playback controls in order of preference. Enter does nothing on the slider or a level's result. */
const ONWARD_CONTROLS = [
  '.transport .step',
  'footer .follow-up',
  '.scrubber input',
  '[data-name=result]',
];
/** Words in the name of an action that injects a fault or discards something. */
const HARMFUL =
  /\b(crash|kill|fail|drop|lose|cut|pull|partition|disconnect|delete|remove|discard|clear|undo|reset)\b/i;

/** A focused control with its surroundings, as they were before it was pressed. */
export interface FocusPlace {
  readonly control: HTMLElement;
  readonly name: string;
  readonly part: 'stage' | 'bar' | 'other';
  /** Ancestors within the figure, the closest first. */
  readonly ancestors: readonly Element[];
  /** Actions that precede the control, the closest first. */
  readonly predecessors: readonly Element[];
  /** Labels of the actions that were enabled. */
  readonly enabledActions: ReadonlyMap<Element, string>;
}

const isEnabled = (control: Element): boolean =>
  !control.matches(':disabled, [aria-disabled=true]');

/** Tests whether an element is in the page, visible and not inert. */
export const isShown = (element: Element): boolean =>
  !element.closest('[inert]') && element.checkVisibility({ visibilityProperty: true });

const isAvailable = (control: Element): boolean => isEnabled(control) && isShown(control);

export const getLabel = (control: Element): string =>
  control.ariaLabel ?? control.textContent.trim();
const getName = (control: HTMLElement): string => control.dataset.name ?? getLabel(control);
const getClasses = (control: Element): string | null => control.getAttribute('class');

const isHarmful = (control: HTMLElement): boolean =>
  control.matches('.danger') || HARMFUL.test(`${getName(control)} ${getLabel(control)}`);

/** Tests for a cell of a grid that the reader is not in. There the arrow keys would not step. */
function isInOtherGrid(action: Element, { ancestors }: FocusPlace): boolean {
  const grid = action.closest('[data-arrows]');
  return grid !== null && !ancestors.includes(grid);
}

const isAfter = (element: Element, other: Element): boolean =>
  Boolean(other.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING);

export function recordPlace(root: HTMLElement, control: HTMLElement): FocusPlace {
  const ancestors: Element[] = [];
  for (let each: Element = control; each !== root; each = each.parentElement!)
    ancestors.push(each.parentElement!);
  const actions = [...root.querySelectorAll(ACTIONS)];
  return {
    control,
    name: getName(control),
    part: control.closest(STAGE_PARTS) ? 'stage' : control.closest(BAR_PARTS) ? 'bar' : 'other',
    ancestors,
    predecessors: actions.filter((action) => isAfter(control, action)).reverse(),
    enabledActions: new Map(actions.filter(isEnabled).map((each) => [each, getLabel(each)])),
  };
}

/** Finds the closest group with a candidate, and in it the first after the place, or else the first. */
function findNearest(
  candidates: readonly HTMLElement[],
  { ancestors, predecessors }: FocusPlace,
): HTMLElement | undefined {
  const group = ancestors.find((ancestor) => candidates.some((each) => ancestor.contains(each)));
  const members = candidates.filter((each) => group?.contains(each));
  const predecessor = predecessors.find(({ isConnected }) => isConnected);
  return members.find((each) => !predecessor || isAfter(each, predecessor)) ?? members[0];
}

const listSafeActions = (root: HTMLElement): HTMLElement[] =>
  [...root.querySelectorAll<HTMLElement>(ACTIONS)].filter(
    (action) => !isHarmful(action) && isAvailable(action),
  );

/**
 * Finds an action that a press has made possible, if the pressed button now means something else, as
 * “Start ballot 0” does when it has sent its messages and become “Start ballot 1”.
 */
export function findCreatedAction(root: HTMLElement, place: FocusPlace): HTMLElement | undefined {
  const { control, enabledActions } = place;
  const label = enabledActions.get(control);
  if (label === undefined || label === getLabel(control) || control.matches(TOGGLES))
    return undefined;
  const created = listSafeActions(root).filter(
    (each) => !enabledActions.has(each) && !each.matches(TOGGLES) && !isInOtherGrid(each, place),
  );
  return findNearest(created, place);
}

/**
 * Finds the next action. After an action of the stage that is the same action again, one that has
 * become possible, one of the same kind, or the nearest other; after a control of the bar, a playback
 * control. It is never a harmful action, a setting or a link.
 */
export function findNextAction(root: HTMLElement, place: FocusPlace): HTMLElement | undefined {
  if (place.part === 'other') return undefined;
  const actions = listSafeActions(root);
  const onward = ONWARD_CONTROLS.flatMap((selector) => [
    ...root.querySelectorAll<HTMLElement>(selector),
  ]).find(isAvailable);
  if (place.part === 'bar') return onward ?? actions[0];
  const isNew = (action: HTMLElement) => place.enabledActions.get(action) !== getLabel(action);
  const isInReach = (action: HTMLElement) => !isInOtherGrid(action, place);
  // A toggle selects something, and usually does not advance the run.
  const isPlain = (action: HTMLElement) => isInReach(action) && action.ariaPressed === null;
  const preferences = [
    (action: HTMLElement) => getName(action) === place.name,
    (action: HTMLElement) => isNew(action) && isPlain(action),
    (action: HTMLElement) => isNew(action) && isInReach(action),
    // The buttons of one component have the same classes.
    (action: HTMLElement) => isPlain(action) && getClasses(action) === getClasses(place.control),
    isPlain,
  ];
  const preferred = preferences
    .map((test) => actions.filter(test))
    .find(({ length }) => length > 0);
  return (preferred && findNearest(preferred, place)) ?? onward ?? findNearest(actions, place);
}
