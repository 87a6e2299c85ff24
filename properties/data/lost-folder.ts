/** The id of the finding that properties/raft/lost-folder.ts makes. */
export const LOST_FOLDER = 'lost-folder';
