// Runs the lesson's scripts on the simulated computer: the preparation of a check, and the steps that need commands.
import { invariant } from '../../../../base/sim/invariant.ts';
import { bootToIdle } from '../../../../cluster/boot-to-idle.ts';
import type { AuditEvent } from '../../../../components/apiserver/audit/audit-record.ts';
import { type ScriptResult, ScriptRunner } from '../../../computer/script-runner.ts';
import type { Lesson, LessonFolder } from '../../lesson.ts';
import type { StepOf } from '../requirement.ts';
import { installFolder, NOT_APPLIED, waitUntilWorking, watchStart } from './install.ts';
import type { MilestoneRun } from './milestone-run.ts';
import { refusedFileIn } from './refused-files.ts';
import { Unmet } from './unmet.ts';

const SCRIPT_LIMIT_MS = 300_000;
const MAX_SCRIPT_EVENTS = 200_000;
const MAX_ERROR_LENGTH = 600;
const NO_OBJECTS = 'no objects passed to apply';
/** kubectl suspects a missing CRD, but the lesson prepares those. */
const UNKNOWN_KIND = '. Compare its apiVersion and kind with the output of kubectl api-resources.';
/** The API server serves the kind of a new CRD only after a moment. */
const ESTABLISH_SECONDS = 2;

export function prepare(run: MilestoneRun, { files, setup }: Lesson): void {
  invariant(bootToIdle(run.cluster), () => 'the cluster of a check did not start');
  const hidden = Object.fromEntries(Object.entries(setup).map(([path, text]) => [`setup/${path}`, text]));
  const result = runScript(run, run.plan.prepare, { ...files, ...hidden });
  if (result.exitCode !== 0) throw new Unmet(`The lesson's own script rehearsal.prepare fails: ${errorOf(result)}`);
  run.wait(ESTABLISH_SECONDS);
}

export function install(run: MilestoneRun): void {
  const { install: source } = run.plan;
  if ('folder' in source) installFolder(run, source.folder);
  else runOnFiles(run, source.script, (error) => `${NOT_APPLIED}: ${error}`);
  watchStart(run);
}

export function script(run: MilestoneRun, { script: text, tiers, failed }: StepOf<'script'>): void {
  if (tiers.length === 0) return runOnFiles(run, text, (error) => failed ?? error);
  for (const member of run.membersOf(tiers)) {
    const [pod] = run.stayingPods([member]);
    const command = `kubectl exec -n ${run.namespace} ${pod?.metadata.name} -c ${member.placed.container.name} -- sh -c "$(cat script)"`;
    const result = runScript(run, command, { script: text });
    if (result.exitCode !== 0) throw new Unmet(failed ?? errorOf(result), { moment: run.boxOf(member.object) });
  }
}

/** The objects that the script writes belong to the application, and must work. */
function runOnFiles(run: MilestoneRun, text: string, describe: (error: string) => string): void {
  const { cluster, store, applied } = run;
  const written: string[] = [];
  const refused: AuditEvent[] = [];
  const endAudit = cluster.onAudit((event) => {
    const {
      sourceIPs: [source],
      verb,
      objectRef,
      responseStatus,
    } = event;
    if (
      objectRef === undefined ||
      source !== cluster.parts.machines.laptop.address ||
      !['create', 'patch', 'update'].includes(verb)
    )
      return;
    if (responseStatus?.status === 'Failure') refused.push(event);
    const { resource, apiGroup, namespace, name } = objectRef;
    // The collection of a custom kind has its group in its name.
    for (const collection of [resource, `${resource}.${apiGroup}`])
      written.push([collection, namespace || [], name].flat().join('/'));
  });
  const result = runScript(run, text, run.files);
  endAudit();
  if (result.exitCode !== 0) {
    const error = errorOf(result);
    const file = refusedFileIn(run, { text, error, refused });
    throw new Unmet(describe(file?.text ?? error), {
      place: file?.place,
      rejection: file?.rejection,
      endsCheck: written.length > 0,
    });
  }
  if (written.length === 0) return;
  for (const key of written) if (store.objectAt(key) !== undefined) applied.add(key);
  waitUntilWorking(run);
}

function runScript(run: MilestoneRun, text: string, files: LessonFolder): ScriptResult {
  let events = 0;
  const reasonToStop = (): string | undefined =>
    run.isOverworked || ++events > MAX_SCRIPT_EVENTS ? 'needs more work than a check allows' : undefined;
  return new ScriptRunner(run.cluster, { files, reasonToStop, isOfCourse: true }).run(
    `set -e; ${text}`,
    SCRIPT_LIMIT_MS,
  );
}

function errorOf({ stderr, exitCode }: ScriptResult): string {
  const lines = new Set(stderr.replaceAll('\nensure CRDs are installed first', UNKNOWN_KIND).trim().split('\n'));
  const joined = [...lines].map((line) => line.replace(/^error: /, '').trim()).join(' ');
  const text = joined === NO_OBJECTS ? `${NO_OBJECTS}. The manifests are still empty.` : joined;
  return text.length > MAX_ERROR_LENGTH
    ? `${text.slice(0, MAX_ERROR_LENGTH)}…`
    : text || `a script ended with exit code ${exitCode}`;
}
