/** An assembly whose one point has passed. */
export const assemblyView = {
  ...{ assembly_id: 'a', community: 'c02', title: '居民会议', venue: '活动室', held_at: '2026-03-02T01:00:00Z' },
  ...{ state: 'published', rule: 'CN-2026.residents', counts: { n: 10 }, present: 9, objections: [], work: [] },
  agenda: [
    {
      ...{ point_id: 'p', question: '是否修好路灯？', yes: 8, no: 1, abstain: 0, passed: true },
      ...{ resolution: '修好路灯。', owner: '城市管理局', due_on: '2026-05-01' },
    },
  ],
}
