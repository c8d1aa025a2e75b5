// Starts a Job from a CronJob's template, as `kubectl create job --from=cronjob/NAME` does.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { shellLine } from '../../../lab-cluster/base/text/shell-word.ts';
import { manualJobOf } from '../../../lab-cluster/clients/kubectl/create/manual-job.ts';
import { apiForAction, isFailure } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import type { KubeObject } from '../../../lab-cluster/index.ts';
import { newAction } from '../../kube/editor-action.ts';
import { flashKubectl } from '../../kube/kubectl-line.ts';
import { readObject } from '../../pods/container-ref.ts';
import { defineCommand } from '../command.ts';
import { listAll, pickObject, refOfArgument } from '../targets.ts';

/** A Job's name becomes a label of its pods. */
const MAX_NAME = 63;

export const runCronJob = defineCommand({
  id: 'kubelab.runCronJob',
  title: ACTION_NAMES.runCronJob,
  picker: { name: 'change', hint: 'kubectl create job --from=cronjob: trigger it without waiting for its schedule' },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const given = refOfArgument(argument);
    const ref = given?.plural === 'cronjobs' ? given : await pickObject(app, ACTION_NAMES.runCronJob, ['cronjobs']);
    if (ref === undefined) return;
    const { namespace = app.namespace } = ref;
    const { metadata, spec } = manualJobOf(await readObject<KubeObject>(app.api, ref));
    const jobs = (await listAll(app, 'jobs', '')).flatMap((job) =>
      job.ref.namespace === namespace ? [job.ref.name] : [],
    );
    const name = freeName(ref.name, jobs);
    const line = shellLine(['kubectl', 'create', 'job', name, `--from=cronjob/${ref.name}`, '-n', namespace]);
    app.log('', `$ ${line}`);
    const response = await apiForAction(app.api, newAction('kubectl create job')).request({
      method: 'POST',
      path: `/apis/batch/v1/namespaces/${namespace}/jobs`,
      query: { fieldManager: 'kubectl-create' },
      headers: { 'user-agent': 'kubectl', 'content-type': 'application/json' },
      body: JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name, ...metadata }, spec }),
    });
    const answer = isFailure(response)
      ? `error: failed to create job: ${response.body.message}`
      : `job.batch/${name} created`;
    app.log(answer);
    if (isFailure(response)) throw new Error(answer);
    flashKubectl(line, 'check');
    if (app.clusterView.isOpen) await app.clusterView.showNewestAction();
  },
});

function freeName(cronJob: string, taken: readonly string[]): string {
  for (let count = 1; ; count++) {
    const suffix = `-manual-${count}`;
    const name = `${cronJob.slice(0, MAX_NAME - suffix.length).replace(/[.-]+$/, '')}${suffix}`;
    if (!taken.includes(name)) return name;
  }
}
