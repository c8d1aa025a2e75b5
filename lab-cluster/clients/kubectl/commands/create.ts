// `kubectl create`: creates the objects of manifests. Its subcommands create one object from flags.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { fileFlags, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { readText, writeText } from '../cli/files.ts';
import { configMap, secret } from '../create/config-data.ts';
import { ingress, service } from '../create/networking.ts';
import { namespace, podDisruptionBudget, priorityClass, quota } from '../create/policies.ts';
import { clusterRole, clusterRoleBinding, role, roleBinding } from '../create/rbac.ts';
import { serviceAccount, token } from '../create/service-account.ts';
import { cronJob, deployment, job } from '../create/workloads.ts';
import { createPrinter } from '../print/printer.ts';
import { rawFlag, sendRaw } from '../write/raw-write.ts';
import { forEach, type Manifest, readManifests, withSource } from '../write/targets.ts';
import { runEditor, temporaryPath } from '../write/temporary-files.ts';
import { createWriter, recordFlag, saveConfigFlag, validateFlag, writeFlags, type Writer } from '../write/writer.ts';

export const create = defineCommand({
  name: 'create',
  summary: 'Create a resource from a file or from stdin',
  usage: '-f FILENAME',
  example: 'kubectl create -f web.yaml\nkubectl create deployment web --image=nginx',
  subcommands: [
    clusterRole,
    clusterRoleBinding,
    configMap,
    cronJob,
    deployment,
    ingress,
    job,
    namespace,
    podDisruptionBudget,
    priorityClass,
    quota,
    role,
    roleBinding,
    secret,
    service,
    serviceAccount,
    token,
  ],
  flags: {
    ...writeFlags,
    ...fileFlags,
    ...rawFlag,
    ...selectorFlag,
    ...validateFlag,
    ...saveConfigFlag,
    ...recordFlag,
    edit: { type: 'boolean', help: 'Open each object in the editor before creating it.' },
  },
  *run(ctx, line) {
    if (line.flags.raw !== '') return yield* sendRaw(ctx, 'POST', line.flags);
    const writer = yield* createWriter(ctx, line, 'kubectl-create');
    const { manifests, errors } = yield* readManifests(ctx, { ...line.flags, args: line.args });
    if (manifests.length === 0 && errors.length === 0) fail('no objects passed to create');
    ctx.action?.noteManifests(manifests.length);
    yield* forEach(manifests, errors, (target) =>
      line.flags.edit ? editAndCreate(writer, target) : createObject(writer, target),
    );
  },
});

function* createObject(writer: Writer, target: Manifest): Task<void> {
  const created = yield* withSource(
    'creating',
    target.source,
    writer.create(target, writer.annotated(target.manifest)),
  );
  const { ctx, dryRun } = writer;
  if (dryRun === 'none') ctx.link.noteApplied?.(ctx.process, target.source, ctx.namespace);
  yield* writer.report(created, 'created');
}

/** Simplified: after an error, the editor does not open again. The file stays. */
function* editAndCreate(writer: Writer, { manifest }: Manifest): Task<void> {
  const { ctx } = writer;
  const path = temporaryPath(ctx.process, 'kubectl-edit-', '.yaml');
  const shown = createPrinter(ctx, { output: 'yaml' })(manifest);
  writeText(ctx.process, path, shown);
  yield* runEditor(ctx, path);
  const { manifests, errors } = yield* readManifests(ctx, { filename: [path] });
  if (readText(ctx.process, path) === shown) yield* ctx.complain('Edit cancelled, no changes made.\n');
  else if (manifests.length + errors.length === 0) yield* ctx.complain('Edit cancelled, saved file was empty.\n');
  else yield* forEach(manifests, errors, (edited) => createObject(writer, edited));
  ctx.process.files.remove(toBytes(path));
}
