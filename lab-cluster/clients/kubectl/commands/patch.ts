// `kubectl patch`: changes fields of objects with a strategic merge patch, a merge patch or a JSON patch.
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { encodingProblem } from '../../../base/text/file-text.ts';
import { defineCommand } from '../cli/command.ts';
import { caught, fail } from '../cli/errors.ts';
import { readText } from '../cli/files.ts';
import type { Context } from '../cli/context.ts';
import { isEqual, type JsonMap, typeText } from '../values.ts';
import { PATCH_TYPES, patchLocally } from '../write/local-patch.ts';
import { findTargets, forEach, localFlag } from '../write/targets.ts';
import { hasGoType } from '../resources.ts';
import { fileFlags } from '../cli/builder.ts';
import { createWriter, subpath, writeFlags } from '../write/writer.ts';

export const patch = defineCommand({
  name: 'patch',
  summary: 'Update fields of a resource',
  usage: '(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]',
  example: `kubectl patch deployment web -p '{"spec":{"replicas":2}}'\nkubectl patch service web --type=json -p '[{"op":"remove","path":"/spec/ports/1"}]'`,
  completes: 'objects',
  flags: {
    ...writeFlags,
    ...fileFlags,
    ...localFlag,
    patch: { type: 'string', short: 'p', help: 'The patch, in JSON or YAML.' },
    'patch-file': { type: 'string', help: 'A file with the patch.' },
    type: {
      type: 'string',
      default: 'strategic',
      values: [...PATCH_TYPES.keys()],
      help: 'The type of the patch: json, merge or strategic.',
    },
    subresource: {
      type: 'string',
      values: ['status', 'scale', 'resize'],
      help: 'Patch this subresource of the object.',
    },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, 'kubectl-patch');
    const text = patchText(ctx, flags.patch, flags['patch-file']);
    if (flags.local && args.length > 0) fail('cannot specify --local and server resources');
    const type =
      PATCH_TYPES.get(flags.type.toLowerCase()) ??
      fail(`--type must be one of [json merge strategic], not "${flags.type}"`);
    const { targets, errors } = yield* findTargets(ctx, { ...flags, args });
    if (targets.length === 0 && errors.length === 0) fail('no objects passed to patch');
    // Text that begins like a JSON object is sent unchanged, and the server reports its errors.
    const body = text.trimStart().startsWith('{') ? text : JSON.stringify(valueOf(text));
    yield* forEach(targets, errors, function* (target) {
      const { subresource } = flags;
      const before =
        subresource === '' ? target.object : yield* ctx.request({ method: 'GET', path: subpath(target, subresource) });
      if (writer.isLocal && type === 'strategic-merge' && !hasGoType(before))
        fail(`strategic merge patch is not supported for ${typeText(before)} locally, try --type merge`);
      let after: object;
      try {
        after = writer.isLocal
          ? patchLocally(before as unknown as JsonMap, type, valueOf(body))
          : yield* writer.patch(target, type, body, subresource);
      } catch (error) {
        const { status } = caught(error);
        if (status?.code !== 415) throw error;
        return fail(`application/${type}-patch+json is not supported by ${typeText(target.object)}: ${status.message}`);
      }
      return yield* writer.report(after, isEqual(before, after) ? 'patched (no change)' : 'patched');
    });
  },
});

function patchText(ctx: Context, given: string, file: string): string {
  if (given !== '' && file !== '') fail('cannot specify --patch and --patch-file together');
  if (file === '') return given || fail('must specify --patch or --patch-file containing the contents of the patch');
  try {
    const text = readText(ctx.process, file);
    // Simplified: kubectl rejects invalid bytes only in YAML. In JSON, it replaces them.
    const invalid = encodingProblem(text);
    return invalid === undefined ? text : fail(`${file}: ${invalid.message}`);
  } catch (error) {
    return fail(`unable to read patch file: ${caught(error).message}`);
  }
}

function valueOf(text: string): unknown {
  const read = readYaml(text);
  return read.ok ? read.value : fail(`unable to parse ${JSON.stringify(text)}: yaml: ${read.problem}`);
}
