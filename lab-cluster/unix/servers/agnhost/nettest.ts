// `agnhost nettest`: counts the calls that other pods make to /write. Simplified: it calls no peers, so /status has no
// verdict.
import { jsonResponse, textResponse } from '../../http/server.ts';
import type { Bytes } from '../../program.ts';
import { runHttpServer } from '../http-program.ts';
import { defineSubcommand, jsonFields, NOT_FOUND } from './subcommand.ts';
import { limitText } from '../../unsimulated.ts';

export const nettest = defineSubcommand({
  flags: { port: 8080, peers: 8, service: 'nettest', namespace: 'default', 'delay-shutdown': 0 },
  run(process, flags) {
    const { hostname } = process.system;
    const received = new Map<Bytes, number>();
    return runHttpServer(process, {
      ports: [flags.port],
      onTerm: () => flags['delay-shutdown'] * 1000,
      *handle({ path, body }) {
        if (path === '/read')
          return jsonResponse({ Hostname: hostname, Sent: null, Received: Object.fromEntries(received) });
        if (path === '/status') return textResponse(`${limitText('the calls of nettest to its peers')}\n`, 501);
        if (path !== '/write') return NOT_FOUND;
        const { Source: source } = jsonFields<{ Source: Bytes }>(body);
        if (source !== undefined) received.set(source, (received.get(source) ?? 0) + 1);
        return jsonResponse({ Hostname: hostname });
      },
    });
  },
});
