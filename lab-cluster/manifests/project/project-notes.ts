// Says in a few lines what the reader of a project has chosen, and what it has left out.
import { chosenRelease, gateWarnings, type ReleaseChoice } from '../../api/shared/releases/choice.ts';
import { counted, listed, upperFirst } from '../../base/text/phrases.ts';
import { relativePath } from '../sources/places.ts';
import type { Reading } from './applications/reading.ts';
import { wholeVersions } from './applications/whole-versions.ts';
import { CONFIG_FILE } from './project-root.ts';
import type { LeftOut, Project, ProjectApplication } from './project-types.ts';

const REASONS: Readonly<Record<NonNullable<ProjectApplication['reason']>, string>> = {
  version: 'Other versions, not used',
  example: 'Examples and test data, not used',
  unused: 'Switched off or never applied, so not used',
};

const HEADINGS: readonly (readonly [string, readonly LeftOut['type'][]])[] = [
  [
    'Not in this repository, so left out',
    ['remote base', 'remote chart', 'dependency', 'private file', 'missing path'],
  ],
  ['Cannot be rendered here, so left out', ['plugin', 'template']],
  ['Filled with made-up values', ['value', 'placeholder']],
];

/** For the commands that use one version of each application. */
export function projectNotes(
  project: Pick<Project, 'applications' | 'root' | 'choice' | 'searchNotes'>,
): readonly string[] {
  const { applications, root, choice } = project;
  const chosen = applications.filter(({ alternativeTo }) => alternativeTo === undefined);
  const line = (heading: string, names: readonly string[], advice = ''): readonly string[] =>
    names.length === 0 ? [] : [`${heading}: ${listed([...new Set(names)])}.${advice}`];
  const others = Object.entries(REASONS).flatMap(([wanted, heading]) => {
    const found = applications.filter(({ reason }) => reason === wanted);
    const used = listed([...new Set(found.map(({ alternativeTo = '' }) => alternativeTo))]);
    const advice = ` Used instead: ${used}. Name a folder to choose another, or set \`prefer\` in .kubelab/config.yaml.`;
    return line(
      heading,
      (wanted === 'version' ? wholeVersions({ applications, root }) : found).map(({ name }) => name),
      wanted === 'version' ? advice : '',
    );
  });
  const gaps = chosen.flatMap(({ leftOut }) => leftOut);
  const parts = chosen.flatMap((application) => application.parts);
  const named = (paths: readonly string[]): readonly string[] => paths.map((path) => relativePath(root, path));
  return [
    ...gatesNote(choice),
    ...project.searchNotes,
    ...others,
    ...guessedValuesNote(chosen, root),
    ...line('Installations of other projects, not run', named(parts.flatMap(({ vendored = [] }) => vendored))),
    ...HEADINGS.flatMap(([heading, types]) =>
      line(
        heading,
        gaps.flatMap(({ type, name }) => (types.includes(type) ? [name] : [])),
      ),
    ),
  ];
}

export function guessedValuesNote(applications: Project['applications'], root: string): readonly string[] {
  const paths = applications.flatMap(({ parts }) =>
    parts.flatMap((part) => ('rendered' in part ? (part.guessedValues ?? []) : [])),
  );
  return paths.length === 0
    ? []
    : [`Required values are taken from: ${listed(paths.map((path) => relativePath(root, path)))}.`];
}

export function otherFilesNote({ otherFiles: { length } }: Pick<Project, 'otherFiles'>): readonly string[] {
  return length === 0
    ? []
    : [`Skipped ${counted(length, 'file')} of ${length === 1 ? 'another tool' : 'other tools'}.`];
}

export function gatesNote(choice: ReleaseChoice): readonly string[] {
  return gateWarnings(chosenRelease(choice)).map((warning) => `${upperFirst(warning)}.`);
}

export function namespaceNote({ namespace, isNamespaceFound }: Project): readonly string[] {
  const text = `Objects without a namespace are in ${namespace}, because their references need that. With kubectl, add -n ${namespace}.`;
  return isNamespaceFound ? [text] : [];
}

export function searchNotes(
  { root, files, outside }: Pick<Reading, 'root' | 'files' | 'outside'>,
  skipped: readonly string[],
): readonly string[] {
  const telling = skipped.filter((path) => /\.ya?ml$/i.test(path) || files.names(path) !== undefined).sort();
  const line = (heading: string, reason: ReturnType<typeof outside>): readonly string[] => {
    const names = telling.filter((path) => outside(path) === reason).map((path) => relativePath(root, path));
    return names.length === 0 ? [] : [`${heading}, so not searched: ${listed(names)}.`];
  };
  const misnamed = CONFIG_FILE.replace('.yaml', '.yml');
  return [
    ...(files.text(`${root}/${misnamed}`) === undefined
      ? []
      : [`${misnamed} is not read: its name must be ${CONFIG_FILE}.`]),
    ...line('Ignored by Git', 'ignored'),
    ...line('Other checkouts', 'checkout'),
  ];
}
