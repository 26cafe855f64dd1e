/** The catalogue's released values of `rule`, for the algorithms whose descriptors now use other words. */
export const releasedRules: Readonly<Record<string, string>> = {
  cristian: 'each node asks the leader for the time, and adds half the round trip.',
  central: 'a node sends REQUEST to the coordinator, enters on its GRANT, and sends RELEASE when it leaves.',
  'central-lease': 'a node sends REQUEST to the coordinator, enters on its GRANT, and sends RELEASE. A GRANT expires.',
  lamport: 'a node sends REQUEST to all, and enters when all have answered and its request is the oldest.',
  'ricart-agrawala':
    'a node sends REQUEST to all, and enters when all REPLY. A node that is inside, or asked earlier, replies later.',
  'roucairol-carvalho': 'a node needs a REPLY from all. It keeps each REPLY until its sender asks with a REQUEST.',
  'suzuki-kasami': 'a node sends REQUEST to all, and the node that has the TOKEN passes it on when it is not inside.',
  ring: 'ELECTION goes round the ring and collects the numbers. COORDINATOR then goes round with the highest.',
  'chang-roberts':
    'ELECTION carries the highest number so far round the ring. The node that gets its own number back wins.',
};
