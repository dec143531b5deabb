export type LeadershipState = 'leading' | 'suspect' | 'resigning' | 'resigned' | 'lost';
