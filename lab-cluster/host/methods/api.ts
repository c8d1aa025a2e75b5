// Sends a Kubernetes API request. A GET reads the store; every other request is an input, which a rewind runs again.
import { Keeper } from '../keeper.ts';
import { actionOf, objectOf } from '../../cluster/inputs/kubectl-process.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { TerminalFeed } from '../terminal-feed.ts';
import { type ApiRequest, type ApiResponse, storesObjects, type UserInfo } from '../../index.ts';
import { check, type ChecksOf, isMap, isText, isTexts, optional, text, texts } from './checks.ts';
import { defineMethod } from './method.ts';

const verb = check<ApiRequest['method']>(
  'GET, POST, PUT, PATCH or DELETE',
  (value) => isText(value) && /^(?:GET|POST|PUT|PATCH|DELETE)$/.test(value),
);
const identity = check<UserInfo>(
  'a name with groups',
  (value) => isMap(value) && isText(value['name']) && isTexts(value['groups']),
);
const mark = check<true>('true', (value) => value === true);

export const api = defineMethod({
  name: 'api',
  params: {
    method: verb,
    path: text,
    query: optional(texts),
    headers: optional(texts),
    body: optional(check<unknown>('anything', () => true)),
    user: optional(identity),
    hasUnknownCertificate: optional(mark),
    isTooLarge: optional(mark),
    canUpgrade: optional(mark),
    canStream: optional(mark),
    ignoresWarnings: optional(mark),
    onlyResumes: optional(mark),
  } satisfies ChecksOf<ApiRequest>,
  writesObjects: storesObjects,
  run(lab, request): ApiResponse | Promise<ApiResponse> {
    if (request.method === 'GET') return lab.cluster.read(request);
    if (lab.feature(Keeper).problem !== undefined && storesObjects(request))
      throw new Error(lab.feature(Keeper).problem);
    if (storesObjects(request)) lab.feature(TerminalFeed).announceImages();
    return lab.waitForAnswer((cluster, resolve) => {
      cluster.apply({ type: 'api', request }, (output) => {
        if (output.type !== 'api') return;
        const line = `# ${actionOf(request)} ${objectOf(request)}, from the editor`;
        if (storesObjects(request))
          lab.feature(LessonFeed).recorder?.noteCommand(line, output.response.code < 400 ? 0 : 1);
        resolve(output.response);
      });
    });
  },
});
