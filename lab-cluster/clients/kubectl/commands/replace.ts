// `kubectl replace`: overwrites objects with their manifests, or deletes and creates them.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { defineCommand } from '../cli/command.ts';
import { caught, fail, failIfAny } from '../cli/errors.ts';
import type { FlagValues } from '../cli/flags.ts';
import { deletedText, deleteObject, deleteOptions, deletionFlags, waitUntilGone } from '../write/deletion.ts';
import { rawFlag, sendRaw } from '../write/raw-write.ts';
import { forEach, hasFiles, type Manifest, readManifests, withSource } from '../write/targets.ts';
import { fileFlags } from '../cli/builder.ts';
import {
  createWriter,
  recordFlag,
  saveConfigFlag,
  subpath,
  validateFlag,
  writeFlags,
  type Writer,
} from '../write/writer.ts';

export const replace = defineCommand({
  name: 'replace',
  summary: 'Replace a resource by file name or stdin',
  usage: '-f FILENAME',
  example: 'kubectl replace -f web.yaml\nkubectl replace --force -f pod.yaml',
  flags: {
    ...writeFlags,
    ...fileFlags,
    ...rawFlag,
    ...validateFlag,
    ...saveConfigFlag,
    ...recordFlag,
    ...deletionFlags,
    force: { type: 'boolean', help: 'Delete the objects and create them again.' },
    subresource: { type: 'string', values: ['status', 'scale'], help: 'Replace this subresource of the object.' },
  },
  *run(ctx, line) {
    const { flags } = line;
    if (line.flags.raw !== '') return yield* sendRaw(ctx, 'PUT', line.flags);
    const writer = yield* createWriter(ctx, line, 'kubectl-replace');
    if (!flags.force && flags['grace-period'] >= 0) fail('--grace-period must have --force specified');
    if (!flags.force && flags.timeout !== 0) fail('--timeout must have --force specified');
    if (flags.force && writer.dryRun !== 'none') fail('--dry-run can not be used when --force is set');
    const { manifests, errors } = yield* readManifests(ctx, { ...flags, args: hasFiles(flags) ? [] : line.args });
    if (manifests.length === 0 && errors.length === 0) fail('no objects passed to replace');
    if (flags.force) {
      failIfAny(errors);
      yield* deleteAll(writer, manifests, flags);
    }
    yield* forEach(manifests, errors, function* (target) {
      const manifest = writer.annotated(target.manifest) as unknown as KubeObject;
      const written = flags.force
        ? writer.create(target, manifest)
        : withSource('replacing', target.source, overwrite(writer, target, manifest, flags.subresource));
      yield* writer.report(yield* written, 'replaced');
    });
  },
});

/** A manifest without a resourceVersion replaces whichever version the server has. */
function* overwrite(writer: Writer, target: Manifest, manifest: KubeObject, subresource: string): Task<KubeObject> {
  if (target.name === '') fail('resource name may not be empty');
  if (writer.isLocal || manifest.metadata.resourceVersion) return yield* writer.replace(target, manifest, subresource);
  const { resourceVersion } = (yield* writer.ctx.request({ method: 'GET', path: subpath(target, subresource) }))
    .metadata;
  return yield* writer.replace(
    target,
    { ...manifest, metadata: { ...manifest.metadata, resourceVersion } },
    subresource,
  );
}

function* deleteAll(
  writer: Writer,
  manifests: readonly Manifest[],
  flags: FlagValues<typeof deletionFlags>,
): Task<void> {
  const options = deleteOptions(flags);
  const uids = new Map<Manifest, string | undefined>();
  yield* forEach(manifests, [], function* (target) {
    try {
      uids.set(target, yield* withSource('deleting', target.source, deleteObject(writer, target, options)));
      yield* writer.ctx.print(`${deletedText(target, options)}\n`);
    } catch (error) {
      if (caught(error).status?.code !== 404) throw error;
    }
  });
  for (const [target, uid] of uids) yield* waitUntilGone(writer.ctx, target, uid, flags.timeout);
}
