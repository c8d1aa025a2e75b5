// Tests that a recording loses the unread hidden files of the images in it, and still replays.
import { expect, test } from 'vitest';
import { Learner } from '../../../testing/hand-in/learner.ts';
import { sampleLesson } from '../../../testing/hand-in/samples.ts';
import { forkWork } from '../fork-work.ts';
import { hasUnreadHiddenFiles, hiddenFilesInImagesOf, sharedWorkText } from './shared-work.ts';

const ADMIN = { name: 'kubernetes-admin', groups: ['system:masters'] };
const IMAGE = 'registry.lab.example/public/web:1';
const FILES = 'mkdir app; cd app; echo TOKEN=$((6 * 7))x > .env; echo NAME=$((6 * 7))y > .site';
const DOCKERFILE = `printf 'FROM busybox\\nCOPY . .\\nCMD grep -q NAME .site && sleep 9999\\n' > Dockerfile`;

test.each([
  ['pushed', `docker push -q ${IMAGE}`],
  ['loaded on a node', `docker save ${IMAGE} | ssh node-1 ctr -n k8s.io images import -`],
  [
    'copied with scp',
    `docker save -o ../web.tar ${IMAGE}; scp ../web.tar node-1:; ssh node-1 ctr -n k8s.io images import web.tar`,
  ],
  [
    'compressed and then copied',
    `docker save ${IMAGE} | gzip > ../web.tgz; scp ../web.tgz node-1:; ssh node-1 'gunzip < web.tgz | ctr -n k8s.io images import -'`,
  ],
  ['compressed on its way', `docker save ${IMAGE} | gzip | ssh node-1 'gunzip | ctr -n k8s.io images import -'`],
  [
    'saved in the format of the OCI',
    `podman build -q -t ${IMAGE} . && podman save --format oci-archive ${IMAGE} | ssh node-1 ctr -n k8s.io images import -`,
  ],
])('an image that was %s keeps only the hidden file that it reads, and runs in the replay', async (_, send) => {
  const folder = sampleLesson('lessons/labels');
  const learner = new Learner('Learner 1', folder);
  await learner.start();
  await learner.type(`${FILES}; ${DOCKERFILE}; docker build -q -t ${IMAGE} .`);
  await learner.type(send);
  await learner.type(`kubectl run own --image ${IMAGE} --overrides '{"spec":{"nodeName":"node-1"}}'`);
  await learner.wait(20);
  const recorded = JSON.stringify(JSON.parse(await learner.handIn('lesson/labels')).parts[0].work);
  const { text, removed } = sharedWorkText(recorded, []);
  expect(hiddenFilesInImagesOf(recorded)).toEqual(['/.env', '/.site']);
  expect(hasUnreadHiddenFiles(recorded)).toBe(true);
  expect(hiddenFilesInImagesOf(text)).toEqual(['/.site']);
  expect(text).not.toContain('TOKEN=42x');
  expect(removed).toEqual(['/.env']);
  const { cluster, isExact } = forkWork(text, { folder }, {});
  const pod = cluster.readAs({ method: 'GET', path: '/api/v1/namespaces/default/pods/own', user: ADMIN });
  expect(pod).toMatchObject({ body: { status: { containerStatuses: [{ ready: true, restartCount: 0 }] } } });
  expect(isExact).toBe(true);
});
