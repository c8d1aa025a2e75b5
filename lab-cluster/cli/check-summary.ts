// The last lines of `kubelab check`: the number of mistakes, what was not checked, what the cluster must have, and the
// images.
import { counted, listed } from '../base/text/phrases.ts';
import { matchText } from '../manifests/project/images/match-text.ts';
import { needNames } from '../manifests/project/needs/need-names.ts';
import type { Need } from '../manifests/project/needs/need-types.ts';
import { gatesNote, guessedValuesNote, otherFilesNote } from '../manifests/project/project-notes.ts';
import type { LeftOut, Project } from '../manifests/project/project-types.ts';
import { type Finding, labelOf, willFail } from './check-file.ts';
import { releaseTitle } from '../index.ts';

const MAX_NEEDS = 12;
const MAX_IMAGES = 8;
const FAILS = 'The exit code is 1 because some manifests were not checked. To allow that, add --unchecked note.';

const GAPS: readonly (readonly [string, readonly LeftOut['type'][]])[] = [
  ['not in this repository', ['remote base', 'remote chart', 'dependency', 'private file', 'missing path']],
  ['needs a plugin', ['plugin']],
  ['cannot be rendered here', ['template']],
  ['set at deployment', ['value', 'placeholder']],
];

export function summaryLines(
  project: Project,
  findings: readonly Finding[],
  objects: number,
  needs: readonly Need[],
): readonly string[] {
  const labels = findings.map(labelOf);
  const counts = ['error', 'warning'].flatMap((wanted) => {
    const { length } = labels.filter((label) => label === wanted);
    return length === 0 ? [] : [counted(length, wanted)];
  });
  const result = `Found ${listed(counts) || 'no mistakes'}${objects === 0 ? '' : ` in ${counted(objects, 'object')}`}.`;
  const names = needNames(needs);
  const images = project.images().matches.map((match) => matchText(match, project.root));
  const errors = findings.filter(({ severity }) => severity === 'error');
  return [
    [result, ...otherFilesNote(project), `Checked for ${releaseTitle(project.definitions.release)}.`].join(' '),
    ...gatesNote(project.choice),
    ...project.searchNotes,
    ...guessedValuesNote(project.applications, project.root),
    ...section('Not checked', uncheckedParts(project, findings)),
    ...(names.length === 0 ? [] : [`The cluster must already have ${listed(names, MAX_NEEDS)}.`]),
    ...section(
      'Images',
      images.length > MAX_IMAGES
        ? [...images.slice(0, MAX_IMAGES - 1), `and ${images.length - MAX_IMAGES + 1} more`]
        : images,
    ),
    ...(errors.length > 0 && errors.every(({ isUnchecked }) => isUnchecked) ? [FAILS] : []),
    ...(errors.length === 0 ? failureNote(findings.filter(willFail)) : []),
  ];
}

function failureNote(failing: readonly Finding[]): readonly string[] {
  if (failing.length === 0) return [];
  const names = [...new Set(failing.map(({ rule }) => rule))];
  return [`The exit code is 1 because of what will fail. If that is on purpose, add --ignore ${names.join(',')}.`];
}

function section(title: string, items: readonly string[]): readonly string[] {
  return items.length < 2
    ? items.map((item) => `${title}: ${item}.`)
    : [`${title}:`, ...items.map((item) => `  ${item}`)];
}

function uncheckedParts({ applications, manifests }: Project, findings: readonly Finding[]): readonly string[] {
  const part = (names: readonly string[], text: (distinct: readonly string[]) => string): readonly string[] =>
    names.length === 0 ? [] : [text([...new Set(names)])];
  const ofRule = (wanted: string): readonly string[] =>
    findings.flatMap(({ rule, subject, file }) => (rule === wanted ? [subject ?? file] : []));
  const kinds = ofRule('no-schema').map((type) => type.replace(/.* /, ''));
  // The findings already count the templates among the plain files.
  const gaps = [...applications, ...manifests]
    .flatMap(({ leftOut = [] }) => leftOut)
    .filter(({ type, report }) => type !== 'template' || report !== undefined);
  return [
    ...part(
      kinds,
      (names) => `${counted(kinds.length, 'object')} without a schema (${listed(names)}). Add CRDs, or use --schemas`,
    ),
    ...part(ofRule('not-rendered'), (files) => `templates in ${counted(files.length, 'file')}`),
    ...part(ofRule('encrypted'), (files) => `encrypted values in ${counted(files.length, 'file')}`),
    ...GAPS.flatMap(([why, types]) =>
      part(
        gaps.flatMap(({ type, name }) => (types.includes(type) ? [name] : [])),
        (names) => `${listed(names)} (${why})`,
      ),
    ),
  ];
}
