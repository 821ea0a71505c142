import { bilingual } from '../../../words/words'

const zh = {
  title: (district: string): string => `${district}群众诉求办理情况`,
  asOf: (when: string): string => `截至${when}`,
  stale: (when: string): string => `连接中断，这是${when}的数字`,
  incidents: (title: string, n: number): string => `突发事件：${title}${n > 1 ? `等${n}起` : ''}`,
  openNow: '当前在办',
  lateOfThem: (n: string): string => `其中超期${n}件`,
  apart: (more: number): string => (more ? `比上期${more > 0 ? '多' : '少'}${Math.abs(more)}件` : '与上期持平'),
  counts: {
    on_time: (fraction: string): string => `${fraction}件`,
    resolution: (fraction: string): string => `${fraction}次回访`,
    overall_satisfaction: (fraction: string): string => `${fraction}次评价`,
  },
  trend: '每月诉求量',
  thisMonth: '本月',
  groups: { bureaus: '区直部门和企业', streets: '镇街和区直管社区' },
  scoreOf: (month: string): string => `${month}得分`,
  unranked: '不排名',
  busiestUnits: '承办最多的单位',
  hotPlaces: '诉求集中的地点',
  mostly: (category: string): string => `${category}等`,
}

const en: typeof zh = {
  title: district => `${district && `${district}: `}Residents’ reports`,
  asOf: when => `As of ${when}`,
  stale: when => `No connection. As of ${when}`,
  incidents: (title, n) => `Incident: ${title}${n > 1 ? `, and ${n - 1} more` : ''}`,
  openNow: 'Open now',
  lateOfThem: n => `${n} overdue`,
  apart: more => (more ? `${more > 0 ? 'up' : 'down'} by ${Math.abs(more)}` : 'unchanged'),
  counts: {
    on_time: fraction => `${fraction} cases`,
    resolution: fraction => `${fraction} visits`,
    overall_satisfaction: fraction => `${fraction} ratings`,
  },
  trend: 'Each month',
  thisMonth: 'Now',
  groups: { bureaus: 'Bureaus and companies', streets: 'Streets, communities' },
  scoreOf: month => month,
  unranked: 'no rank',
  busiestUnits: 'Busiest units',
  hotPlaces: 'Hot places',
  mostly: category => category,
}

/** The texts of the wall. Visitors read it, so it says 诉求 where a desk says 案件. */
export const t = bilingual(zh, en)
