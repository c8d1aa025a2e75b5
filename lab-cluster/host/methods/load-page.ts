// Sends one request of a browser, and returns the whole answer. That of a page also has its path.
import { requestAction } from '../../cluster/inputs/request-action.ts';
import { type CompleteWalk, completeWalk } from '../../cluster/observe/observe-request.ts';
import type { RecordedClient } from '../../components/network/record/record-types.ts';
import type { ClientResponse } from '../../unix/http/client.ts';
import { headerOf } from '../../unix/http/message.ts';
import { defineMethod } from './method.ts';
import { orderChecks } from './order-checks.ts';

export interface LoadedPage extends Pick<RecordedClient, 'detour'> {
  readonly url: string;
  /** The cluster's date, by which cookies expire. */
  readonly dateMs: number;
  readonly walk: CompleteWalk | undefined;
  /** The link that the browser's status line has for this answer. */
  readonly offer?: 'showPath';
  /** Undefined if no server answered with HTTP. */
  readonly response: (Omit<ClientResponse, 'head' | 'version'> & { readonly isTooLarge: boolean }) | undefined;
}

export const loadPage = defineMethod({
  name: 'loadPage',
  params: orderChecks,
  async run(lab, order): Promise<LoadedPage> {
    const { credentials } = lab.gateway;
    const site = order.url?.split('/', 3).join('/') ?? '';
    const admitted = order.headers && { headers: credentials.admitted(site, order.headers) };
    const { walk, url, record, response } = await lab.act(requestAction({ ...order, ...admitted }));
    if (response !== undefined) credentials.noteAnswer(site, response.headers, response.body);
    const isPage = order.browser !== 'resource';
    return {
      url,
      detour: record.client.detour,
      dateMs: lab.cluster.dateMs,
      walk: isPage ? completeWalk(lab.cluster, walk) : undefined,
      ...(isPage && { offer: 'showPath' }),
      response: response && limited(response, order.maxBytes),
    };
  },
});

function limited(
  { status, reason, headers, body, isComplete }: ClientResponse,
  maxBytes = Infinity,
): LoadedPage['response'] {
  const announcedBytes = isComplete ? 0 : Number(headerOf(headers, 'content-length'));
  const isTooLarge = announcedBytes > maxBytes || body.length > maxBytes;
  return { status, reason, headers, body: isTooLarge ? '' : body, isComplete, isTooLarge };
}
