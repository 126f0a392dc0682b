import { pieceListings, topicListings } from '#catalog/listings.ts';
import type { Stage } from './run-steps.ts';
import {
  createPattern,
  describeSelection,
  type Owner,
  type Project,
  type Selection,
  selectByChanges,
  selectOwners,
} from './selection.ts';
import {
  BROWSERLESS_STAGES,
  listBrowserStages,
  listFilteredStages,
  QUICK_STAGES,
} from './steps.ts';
import { readChanges, readSources } from './working-tree.ts';

/** Steps of a test command, and a description of what they cover. */
export interface Plan {
  readonly stages: readonly Stage[];
  readonly description: string;
}

type Environment = Readonly<Record<string, string | undefined>>;

export const OWNERS: readonly Owner[] = [
  ...topicListings.map(
    ({ id, article }): Owner => ({
      id,
      kind: 'topic',
      prefixes: [`src/topics/${id}/`, `content/${article}.mdx`, `e2e/topics/${id}/`],
    }),
  ),
  ...pieceListings.map(
    ({ id, subject }): Owner => ({ id, kind: 'piece', prefixes: [`src/pieces/${subject}/${id}/`] }),
  ),
].sort((a, b) => a.id.localeCompare(b.id, 'en'));

const readProject = (root: string): Project => ({ sources: readSources(root), owners: OWNERS });

const EVERYTHING: Plan = {
  stages: listBrowserStages(),
  description: 'All browser tests are selected.',
};

function planSelection(selection: Selection): Plan {
  const pattern = createPattern(selection);
  return {
    stages: pattern === null ? BROWSERLESS_STAGES : listBrowserStages(pattern),
    description: describeSelection(selection),
  };
}

/** Plans a run by `TOPICS`, which has IDs with commas; `pieces` stands for all pieces. */
function planTopics(root: string, setting: string | undefined): Plan {
  // Earlier releases accepted `recent`, for which all tests are a safe replacement.
  if (!setting || setting === 'all' || setting === 'recent') return EVERYTHING;
  const names = setting.split(',').map((name) => name.trim());
  const unknown = names.find((name) => name !== 'pieces' && !OWNERS.some(({ id }) => id === name));
  if (unknown !== undefined)
    throw new Error(
      `TOPICS has “${unknown}”. It takes all, pieces, or some of ${OWNERS.map(({ id }) => id).join(',')}.`,
    );
  const owners = OWNERS.filter(
    ({ id, kind }) => names.includes(id) || (kind === 'piece' && names.includes('pieces')),
  );
  const project = readProject(root);
  // Without Git no file is listed, so nothing could be selected.
  return project.sources.size > 0 ? planSelection(selectOwners(project, owners)) : EVERYTHING;
}

function planChanges(root: string, requestedBase: string | undefined): Plan {
  const { base, paths } = readChanges(root, requestedBase);
  const selection = selectByChanges(readProject(root), paths);
  const { stages, description } =
    'sharedFile' in selection
      ? {
          stages: EVERYTHING.stages,
          description: `${selection.sharedFile} is shared code. ${EVERYTHING.description}`,
        }
      : planSelection(selection);
  return { stages, description: `Files changed since ${base}: ${paths.length}.\n${description}` };
}

/** Plans `quick`, `all` or `changed` with its arguments. Throws an `Error` for invalid input. */
export function planRun(
  [command, ...args]: readonly string[],
  { TOPICS, GROUP, THOROUGH }: Environment,
  root: string,
): Plan {
  if (command === 'changed' && args.length <= 1) return planChanges(root, args[0]);
  if (command === 'quick' && args.length > 0)
    return {
      stages: listFilteredStages(args),
      description: `Only the unit tests of “${args.join(' ')}” are selected.`,
    };
  if (command === 'quick' && !(TOPICS || GROUP || THOROUGH))
    return {
      stages: QUICK_STAGES,
      description: 'Browser tests and slow unit tests run in npm run test:changed and test:all.',
    };
  // Earlier releases ran browser tests in `npm test`, and took `GROUP` to add topics to `TOPICS`.
  if ((command === 'quick' || command === 'all') && args.length === 0)
    return planTopics(root, GROUP ? 'all' : TOPICS);
  throw new Error('Usage: npm test [-- PATH …], npm run test:changed [BASE], or npm run test:all');
}
