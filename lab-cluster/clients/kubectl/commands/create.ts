// `kubectl create`: creates the objects of manifests. Its subcommands create one object from flags.
import { fileFlags, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { configMap, secret } from '../create/config-data.ts';
import { ingress, service } from '../create/networking.ts';
import { namespace, podDisruptionBudget, priorityClass, quota } from '../create/policies.ts';
import { clusterRole, clusterRoleBinding, role, roleBinding } from '../create/rbac.ts';
import { serviceAccount, token } from '../create/service-account.ts';
import { cronJob, deployment, job } from '../create/workloads.ts';
import { rawFlag, sendRaw } from '../write/raw-write.ts';
import { forEach, readManifests, withSource } from '../write/targets.ts';
import { createWriter, recordFlag, saveConfigFlag, validateFlag, writeFlags } from '../write/writer.ts';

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
  flags: { ...writeFlags, ...fileFlags, ...rawFlag, ...selectorFlag, ...validateFlag, ...saveConfigFlag, ...recordFlag },
  *run(ctx, line) {
    if (line.flags.raw !== '') return yield* sendRaw(ctx, 'POST', line.flags);
    const writer = yield* createWriter(ctx, line, 'kubectl-create');
    const { manifests, errors } = yield* readManifests(ctx, { ...line.flags, args: line.args });
    if (manifests.length === 0 && errors.length === 0) fail('no objects passed to create');
    ctx.joinWrites(line.flags.kustomize || line.flags.filename.join(', '), manifests.length + errors.length);
    yield* forEach(manifests, errors, function* (target) {
      const created = yield* withSource('creating', target.source, writer.create(target, writer.annotated(target.manifest)));
      yield* writer.report(created, 'created');
    });
  },
});
