// Tells the parts of mongosh and MongoDB that we lack from typing mistakes.
import { limitError } from '../../unsimulated.ts';

export class ShellError extends Error {}

const MISSING = {
  global: `Array BinData Decimal128 EJSON JSON Math MaxKey MinKey Mongo Object RegExp String
    Timestamp UUID cls config connect console const db function help it let process rs sh show var`,
  database: `aggregate auth changeUserPassword createRole createUser createView currentOp
    disableFreeMonitoring dropAllUsers dropRole dropUser enableFreeMonitoring fsyncLock fsyncUnlock
    getCollectionInfos getMongo getProfilingStatus getReplicationInfo getRole getRoles getSiblingDB getUser
    getUsers grantRolesToUser help killOp listCommands logout printCollectionStats printReplicationInfo
    printSecondaryReplicationInfo printShardingStatus revokeRolesFromUser serverBuildInfo serverCmdLineOpts
    serverStatus setLogLevel setProfilingLevel shutdownServer stats updateUser watch`,
  collection: `aggregate bulkWrite createIndexes dataSize dropIndex dropIndexes ensureIndex explain
    findAndModify findOneAndDelete findOneAndReplace findOneAndUpdate getIndexes getName getShardDistribution help
    isCapped mapReduce reIndex remove renameCollection save stats storageSize totalIndexSize totalSize update
    validate watch`,
  operator: `$all $bit $currentDate $elemMatch $geoIntersects $geoWithin $max $min $mod $near
    $nearSphere $not $options $pop $pullAll $rename $setOnInsert $size $type`,
};

export function notSimulated(what: string): ShellError {
  return limitError(what, (message) => new ShellError(message));
}

/** The error for a name that we don't know. `mistake` is the real message for a name that doesn't exist. */
export function unknownName(kind: keyof typeof MISSING, name: string, mistake: string): ShellError {
  return MISSING[kind].split(/\s+/).includes(name) ? notSimulated(name) : new ShellError(mistake);
}
