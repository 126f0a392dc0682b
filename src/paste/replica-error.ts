/**
 * Marks an error that a replica met while it applied its source's changes. Advice for an
 * application does not hold then, although the error has the same words.
 */
export const REPLICA_ERROR =
  /Last_(?:SQL_)?Error: \S|(?:Slave|Replica) SQL(?: for channel \S{1,80})?: (?:Worker \d+ failed|Error|Could not)|Worker \d+ failed executing transaction|Could not execute (?:Write|Update|Delete)_rows|conflict=(?:insert_exists|update_exists|multiple_unique_conflicts)|processing remote data (?:for replication|during)|logical replication (?:\w+ )?worker" \(PID \d+\) exited with exit code 1/;
