// All programs of containers: the shell, the tools and the servers. They are a quarter of the lab's code. So the build
// gives them a file of their own, and `load-programs.ts` loads it when a cluster first needs it.
import { deflate } from './compress/deflate.ts';
import { inflate } from './compress/inflate.ts';
import { logIn } from './servers/database-login.ts';
import { describedServer } from './servers/described-server.ts';
import { servers } from './servers/registry.ts';
import { isRealOption } from './text/real-options.ts';
import { isMistypedProgram, noteOnProgram, noteOnUnlistedProgram } from './tools/gaps/real-programs.ts';
import { noteOnRejection } from './tools/gaps/rejected-words.ts';
import { withOptionNotes, withSkippedOptions } from './tools/gaps/unread-options.ts';
import { runOldNslookup } from './tools/network/old-nslookup.ts';
import { tools } from './tools/registry.ts';

export const programs = {
  deflate,
  describedServer,
  inflate,
  isMistypedProgram,
  isRealOption,
  logIn,
  noteOnProgram,
  noteOnRejection,
  noteOnUnlistedProgram,
  runOldNslookup,
  servers: servers.map(withOptionNotes).map(withSkippedOptions),
  tools: tools.map(withOptionNotes),
} as const;
