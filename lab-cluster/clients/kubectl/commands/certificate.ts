// `kubectl certificate approve` and `deny`: decide a CertificateSigningRequest.
import type { Condition } from '../../../api/shared/object/object.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { printFlags } from '../print/printer.ts';
import { type JsonMap, valueAt } from '../values.ts';
import { findTargets, forEach, hasFiles } from '../write/targets.ts';
import { fileFlags } from '../cli/builder.ts';
import { createWriter } from '../write/writer.ts';

export const certificate = defineCommand({
  name: 'certificate',
  summary: 'Modify certificate resources',
  subcommands: [defineDecision('Approve', 'Approved', 'Denied'), defineDecision('Deny', 'Denied', 'Approved')],
});

function defineDecision(verb: string, type: string, opposite: string): Command {
  const [name, done] = [verb.toLowerCase(), type.toLowerCase()];
  return defineCommand({
    name,
    summary: `${verb} a certificate signing request`,
    usage: '(-f FILENAME | NAME)',
    completes: { namesOf: 'certificatesigningrequests' },
    flags: {
      ...printFlags,
      ...fileFlags,
      force: { type: 'boolean', help: `Update the request even if it is already ${done}.` },
    },
    *run(ctx, line) {
      const { flags } = line;
      const writer = yield* createWriter(ctx, line);
      if (line.args.length === 0 && !hasFiles(flags))
        fail('one or more CSRs must be specified as <name> or -f <filename>');
      const args = line.args.map((arg) => (arg.includes('/') ? arg : `certificatesigningrequests/${arg}`));
      const { targets, errors } = yield* findTargets(ctx, { ...flags, args });
      yield* forEach(targets, errors, function* (target) {
        const { object } = target;
        const status = valueAt(object, ['status']) as JsonMap | undefined;
        const present = (status?.['conditions'] ?? []) as readonly Condition[];
        if (object.kind !== 'CertificateSigningRequest')
          fail(`can only handle certificates.k8s.io CertificateSigningRequest objects, got ${object.kind}`);
        if (present.some((one) => one.type === opposite))
          fail(`certificate signing request "${target.name}" is already ${opposite}`);
        const isDecided = present.some((one) => one.type === type);
        const decision = {
          type,
          status: 'True',
          reason: `Kubectl${verb}`,
          message: `This CSR was ${done} by kubectl certificate ${name}.`,
        };
        const conditions = isDecided ? present : [...present, decision];
        if (!isDecided || flags.force)
          yield* writer.replace(target, { ...object, status: { ...status, conditions } }, 'approval');
        yield* writer.report(object, done);
      });
    },
  });
}
