// Names the file that has a task's starting state, for `unchanged`.

/** The record is one of the candidate's files, so it is saved and restored with them. */
export const START_RECORD = '/var/tmp/.start.json';
