// `kubelab check`: prints the errors and warnings that the editor shows in manifests, charts and overlays, and says
// what it has not checked.
import type { ObjectName } from '../manifests/application/model-types.ts';
import { Definitions } from '../manifests/validation/definitions.ts';
import { SchemaFolders } from '../manifests/validation/schema-folders.ts';
import type { ClusterObjects } from '../manifests/validation/warnings/cluster-objects.ts';
import { unknownNameHint } from '../manifests/validation/warnings/switches.ts';
import { loadProject } from '../manifests/project/load-project.ts';
import { releaseOf } from '../manifests/project/release.ts';
import { withoutSecrets } from '../index.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import { projectFiles } from '../manifests/sources/project-files.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { CheckArguments } from './arguments.ts';
import { willFail } from './check-file.ts';
import { reports } from './code-caches.ts';
import { checkProject, findingIn } from './check-project.ts';
import { printFindings } from './check-report.ts';
import { summaryLines } from './check-summary.ts';
import { catalogueOf, type NamedProject, readNamedProject } from './named-project.ts';
import { keyOf } from './project-request.ts';
import { withoutUnreadValues } from '../base/text/quoted-input.ts';

const NOT_WARNED =
  'warning: the files have more than 64 MB together, so they get no warnings about applications. Check them in parts';
const NO_RELEASE = '--namespace is for the release of a Helm chart, and the arguments have no chart';

/**
 * Returns the exit code: 1 for an error, for what will fail, or for input that should have been checked and was not.
 * With `--strict`, all warnings count.
 */
export function check(args: CheckArguments, output: Output, cluster?: ClusterObjects): 0 | 1 {
  const { format, unchecked, isStrict, isComplete, skipsOtherFiles, ignored } = args;
  for (const hint of ignored.flatMap((name) => unknownNameHint(name) ?? [])) output.err(`warning: --ignore: ${hint}`);
  const schemas = args.schemas === undefined ? undefined : schemasAt(args.schemas);
  const project = readNamedProject(args, { definitions: new Definitions(schemas), readsOwners: true, skipsOtherFiles });
  const images = catalogueOf(project, args, output);
  if (images === undefined) return 1;
  const {
    findings: found,
    objects,
    isTooLarge,
    model,
  } = checkProject(project, { unchecked, ignored, images, cluster });
  if (isTooLarge) output.err(NOT_WARNED);
  const isInCluster = ({ kind, namespace, name }: ObjectName): boolean =>
    cluster?.objects.some(
      (each) => each.kind === kind && each.metadata.name === name && each.metadata.namespace === namespace,
    ) === true;
  const absent =
    isComplete && !isTooLarge ? loadProject().absentObjects(project, { images, ignored, isInCluster }) : [];
  const findings = [...found, ...absent.map((problem) => findingIn(project, problem))];
  const has = (wanted: string): boolean => findings.some(({ severity }) => severity === wanted);
  const errors = [...project.errors, ...(schemas?.errors ?? [])];
  if (errors.length === 0 && args.namespace !== undefined && !hasChart(project)) errors.push(NO_RELEASE);
  // A file without objects has its own finding. It may be one of several that a pattern matched.
  const isEmpty = (key: string): boolean =>
    !objects.has(key) && (objects.size === 0 || project.files.names(key) !== undefined);
  if (errors.length === 0 && !has('error') && !skipsOtherFiles)
    for (const named of new Set(args.files))
      if (isEmpty(keyOf(named))) errors.push(`"${named}" has no Kubernetes object to check`);
  const written = findings.length === 0 || isTooLarge ? [] : releaseOf(project).objects;
  const shown = findings.map((finding) => ({ ...finding, message: withoutUnreadValues(finding.message) }));
  printFindings(format, withoutSecrets(shown, written), errors, output);
  const total = [...objects.values()].reduce((sum, count) => sum + count, 0);
  if (total > 0 || findings.length > 0) reports.publish('check');
  const needs = isTooLarge ? [] : project.needs(model()).filter((need) => !isInCluster(need));
  if (total > 0 || errors.length === 0)
    for (const line of summaryLines(project, findings, total, needs)) output.err(line);
  for (const error of errors) output.err(`error: ${error}`);
  if (errors.length > 0 || has('error') || findings.some(willFail)) return 1;
  if (isTooLarge && (isStrict || isComplete)) return 1;
  return isStrict && has('warning') ? 1 : 0;
}

function hasChart({ applications }: NamedProject): boolean {
  return applications.some(({ parts }) =>
    parts.some((part) => 'rendered' in part && part.rendered.source.type === 'chart'),
  );
}

/** No link out of the folder is followed, because the config of a stranger's repository can name it. */
function schemasAt(location: string): SchemaFolders {
  const folder = keyOf(location.replace(/[^\\/]*\{\{.*/, ''));
  const files = projectFiles(diskFiles(), folder, []);
  const schemas = new SchemaFolders(location, (file) => files.text(keyOf(file)));
  if (files.names(folder) === undefined)
    schemas.errors.push(`--schemas takes a folder on this computer, not "${location}"`);
  return schemas;
}
