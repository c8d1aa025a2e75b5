// Answers the requests about charts and overlays in the manifest worker, from the disk and the unsaved texts. It loads
// on first use.
import { nextTurn } from '../../editor/next-turn.ts';
import { readDocument } from '../../../lab-cluster/clients/kubectl/yaml-documents.ts';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { isBelow } from '../../../lab-cluster/clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../lab-cluster/clients/rendering/rendering.ts';
import { relativePath } from '../../../lab-cluster/manifests/sources/places.ts';
import { type ProjectFiles, projectFiles, sealedFiles } from '../../../lab-cluster/manifests/sources/project-files.ts';
import type { RenderedSource, SourceProblem } from '../../../lab-cluster/manifests/sources/source-types.ts';
import type { SourceReader } from '../../../lab-cluster/manifests/sources/source-reader.ts';
import { readConfig } from '../../../lab-cluster/manifests/project/config/read-config.ts';
import { createStandInTest, problemsOfGaps } from '../../../lab-cluster/manifests/project/gap-problems.ts';
import { CONFIG_FILE } from '../../../lab-cluster/manifests/project/project-root.ts';
import type { LeftOut } from '../../../lab-cluster/manifests/project/project-types.ts';
import { settingsOf } from '../../project/project-settings.ts';
import { SLICE_MS } from '../../editor/reading-slices.ts';
import type { Settings } from '../../editor/workspace-warnings.ts';
import { namesOf, objectsOf } from '../../../lab-cluster/clients/kubectl/manifest-names.ts';
import type { Failure, Field, Question, SourceCheck, SourceMethods, Spot } from '../source-protocol.ts';
import { explainValues, leavesOf } from '../value-leaves.ts';
import { Renderings } from './renderings.ts';
import { SourcePicture } from './source-picture.ts';
import { Spots } from './spots.ts';

export type SourceHandlers = {
  readonly [M in keyof SourceMethods]: (
    params: SourceMethods[M]['params'],
  ) => SourceMethods[M]['result'] | Promise<SourceMethods[M]['result']>;
};

export interface SourceServices {
  readonly reader: SourceReader;
  readonly diskFiles: (unsaved: (path: string) => string | undefined) => SourceFiles;
  /** Undefined until the extension has sent them. */
  settings(): Settings | undefined;
}

interface Opened {
  readonly files: ProjectFiles;
  readonly rendered: RenderedSource;
  readonly leftOut: readonly LeftOut[];
  readonly spots: Spots;
}

export function createSourceHandlers({ reader, diskFiles, settings }: SourceServices): SourceHandlers {
  const renderings = new Renderings(reader);
  const picture = new SourcePicture();
  const open = ({ target, unsaved }: Question): Opened => {
    const { source, project = source.path } = target;
    // The user has picked the values files from other folders. Those of the project may be links.
    const chosen = source.type === 'chart' ? source.valueFiles.filter((path) => !isBelow(path, project)) : [];
    const disk = diskFiles((path) => unsaved[path]);
    const files = projectFiles(
      target.isSealed && source.type === 'overlay' ? sealedFiles(disk, project) : disk,
      project,
      chosen,
    );
    const { rendered, leftOut = [] } = renderings.of(
      target,
      files,
      settingsOf(source.path, settings()?.projects ?? []),
    );
    return { files, rendered, leftOut, spots: new Spots(files) };
  };
  return {
    checkConfig({ path, text }) {
      const {
        problems,
        config: { kubernetes, featureGates },
      } = readConfig(
        path.slice(0, -CONFIG_FILE.length - 1),
        diskFiles((file) => (file === path ? text : undefined)),
      );
      return { problems, choice: { ...(kubernetes && { kubernetes }), ...(featureGates && { featureGates }) } };
    },
    checkSource: (question) => check(open(question), question.target.namespace, settings()),
    renderSource(question) {
      const opened = open(question);
      return failureOf(opened) ?? opened.rendered.text();
    },
    chartFiles(question) {
      const { files, rendered } = open(question);
      return Object.fromEntries(
        rendered.paths.flatMap((path) => [files.bytes(path) ?? []].flat().map((bytes) => [path, bytes])),
      );
    },
    refusedInSource(question) {
      const { rendered, spots } = open(question);
      return question.refusals.map(({ object, status }) =>
        rendered.refused(object, status).map((problem) => spots.problem(problem)),
      );
    },
    fieldsInSource: (question) => spotsOfFields(open(question), question.fields),
    drawSource(question) {
      const given = settings();
      if (given === undefined) return null;
      const opened = open(question);
      const { ignored, images, objects: stored } = given;
      const { preview, paths } = picture.draw(opened.rendered, failureOf(opened), {
        ignored,
        images,
        stored,
        cluster: question.cluster,
      });
      return { paths, preview: { notice: opened.leftOut[0]?.text, ...preview } };
    },
    helpInRendered(question) {
      const { rendered, spots } = open(question);
      const help = rendered.helpInText(question.offset);
      return (
        help && {
          markdown: help.markdown,
          start: help.start,
          end: help.end,
          spots: help.places.map((place) => spots.of(place)),
        }
      );
    },
    helpInSource(question) {
      const help = open(question).rendered.helpAt(question.path, question.offset);
      return help && { ...help, spots: [] };
    },
    definitionsInSource(question) {
      const { rendered, spots } = open(question);
      return rendered.definitionsAt(question.path, question.offset).map((place) => spots.of(place));
    },
    completeInSource: (question) => open(question).rendered.completionsAt(question.path, question.offset),
    explainValues: (question) =>
      explained(
        question,
        diskFiles((path) => question.unsaved[path]),
      ),
  };
}

function explained(
  { values, candidates }: SourceMethods['explainValues']['params'],
  files: SourceFiles,
): ReturnType<typeof explainValues> {
  const leavesIn = (path: string): ReturnType<typeof leavesOf> => {
    const read = readDocument(files.text(path) ?? '');
    return leavesOf(read.ok ? read.value : undefined);
  };
  return explainValues(leavesOf(values), new Map(candidates.map((path) => [path, leavesIn(path)])));
}

async function check(opened: Opened, namespace: string, settings: Settings | undefined): Promise<SourceCheck> {
  const { rendered, spots, leftOut } = opened;
  const around = settings && {
    ignored: settings.ignored,
    images: settings.images,
    cluster: { namespace, objects: settings.objects },
  };
  const found = await inSlices(rendered.problems({ purpose: 'editor', ignored: [], ...around }));
  const isOnStandIn = createStandInTest(leftOut);
  const all = [
    ...found.filter((problem) => !isOnStandIn(problem)),
    ...problemsOfGaps(leftOut).map((note) => ({ ...note, related: [] })),
  ];
  // Without the cluster's objects and the user's images, a warning about the application may be wrong.
  const problems = all
    .filter(({ outcome }) => outcome === undefined || settings !== undefined)
    .map((problem) =>
      spots.problem({ ...problem, message: (STOPS.has(problem.code) && linkMessage(opened)) || problem.message }),
    );
  const hasWarnings = settings !== undefined;
  const { isLoaded, paths } = rendered;
  return {
    problems,
    hasWarnings,
    objects: objectsIn(rendered).map(namesOf),
    failure: failureOf(opened),
    isLoaded,
    paths,
    leftOut: [...new Set(leftOut.map(({ text }) => text))],
    preparation: rendered.request?.preparation,
  };
}

/** Other requests are answered between the slices. */
async function inSlices(steps: Generator<void, readonly SourceProblem[]>): Promise<readonly SourceProblem[]> {
  for (let until = performance.now() + SLICE_MS; ;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (performance.now() < until) continue;
    await nextTurn();
    until = performance.now() + SLICE_MS;
  }
}

/** A part that the simulation cannot render counts, too: without it, the objects are not those of the real program. */
function failureOf(opened: Opened): Failure | undefined {
  const { failures, unknown } = opened.rendered.rendering;
  const [first] = [...failures, ...unknown];
  return (
    first && {
      message: linkMessage(opened) ?? first.message,
      spot: first.origin && opened.spots.of(first.origin.place),
    }
  );
}

/** The codes of the problems that end a rendering. */
const STOPS = new Set(['helm', 'kustomize']);

/** For helm and kustomize, such a file is only missing. */
function linkMessage({ files, rendered }: Opened): string | undefined {
  const [link] = files.linksOut;
  const advice = 'Open a folder that contains the link and its target.';
  return (
    link &&
    `"${relativePath(rendered.source.path, link)}" is a link out of the workspace folder, so it is not read. ${advice}`
  );
}

function spotsOfFields({ rendered, spots }: Opened, fields: readonly Field[]): readonly (Spot | null)[] {
  const manifests = new Map(
    objectsIn(rendered).map((object) => [`${namesOf(object).kind}/${namesOf(object).name}`, object]),
  );
  return fields.map(({ object, paths }) => {
    const manifest = manifests.get(`${object.kind}/${object.name}`);
    const place = rendered.sourceOfField(
      object,
      paths.find((path) => valueAt(manifest, path) !== undefined) ?? paths[0] ?? [],
    );
    return place === undefined ? null : spots.of(place);
  });
}

/** A keystroke changes few documents, so the others are not parsed again. */
let parsed = new Map<string, readonly unknown[]>();

function objectsIn({ rendering }: RenderedSource): readonly unknown[] {
  const parse = (text: string): readonly unknown[] => {
    const read = readDocument(text);
    return read.ok ? objectsOf([read.value]) : [];
  };
  parsed = new Map(rendering.documents.map(({ text }) => [text, parsed.get(text) ?? parse(text)]));
  return [...parsed.values()].flat();
}
