// Sends messages on a session: typed text, its end, the size of the terminal, or what a forwarded connection received.
import { SessionFeed } from '../session-feed.ts';
import type { ClientMessage } from '../../index.ts';
import { check, isMap, isText, whole } from './checks.ts';
import { defineMethod } from './method.ts';

const isNumber = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;

/** The fields of each message, with their checks. */
const FIELDS: Readonly<Record<ClientMessage['type'], Readonly<Record<string, (value: unknown) => boolean>>>> = {
  data: { stream: isNumber, bytes: (value) => isText(value) && !/[^\0-\xff]/.test(value) },
  end: { stream: isNumber },
  taken: { stream: isNumber, count: isNumber },
  resize: { columns: isNumber, rows: isNumber },
  connect: { stream: isNumber, port: isNumber },
  abort: { stream: isNumber },
};

function isMessage(value: unknown): boolean {
  if (!isMap(value) || !isText(value['type']) || !Object.hasOwn(FIELDS, value['type'])) return false;
  return Object.entries(FIELDS[value['type'] as ClientMessage['type']]).every(([field, holds]) => holds(value[field]));
}

export const sendToSession = defineMethod({
  name: 'sendToSession',
  params: {
    session: whole,
    messages: check<readonly ClientMessage[]>(
      'a list of messages',
      (value) => Array.isArray(value) && value.every(isMessage),
    ),
  },
  run(lab, { session, messages }) {
    lab.feature(SessionFeed).send(session, messages);
    return null;
  },
});
