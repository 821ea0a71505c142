/** Checks of the roll and the ballots, entry by entry. */
import type { Bundle, Votes } from '../bundle'
import { hex, leafHash, Tree } from '../hashes'
import { isObject, type Json, type JsonObject } from '../json'
import type { Fault } from './check'

/** Called for each entry, so that the reader sees how far it is. */
export type Step = () => void

const isWhole = (value: Json | undefined): value is number => typeof value === 'number' && value >= 0

/** Whether a value is an object with these names and no others. */
const isLeaf = (value: Json, names: string): value is JsonObject =>
  isObject(value) && Object.keys(value).sort().join() === names

/** Keeps the first of several faults. */
class First {
  fault: Fault
  found(...fault: NonNullable<Fault>): void {
    this.fault ??= fault
  }
}

export interface RollRead {
  fault: Fault
  /** The area of each entry. */
  areas: Map<string, number>
}

const ROLL_LEAF = 'area_hundredths_m2,electors,entitlement_id'
const HASH = /^[0-9a-f]{64}$/

export function readRoll({ roll }: Bundle, step: Step): RollRead {
  const first = new First()
  const tree = new Tree()
  const areas = new Map<string, number>()
  let before = ''
  let area = 0
  roll.leaves.forEach((leaf, at) => {
    step()
    tree.add(leafHash(leaf))
    if (
      !isLeaf(leaf, ROLL_LEAF) ||
      typeof leaf.entitlement_id !== 'string' ||
      !isWhole(leaf.area_hundredths_m2) ||
      !HASH.test(String(leaf.electors))
    )
      return first.found('entry', at + 1)
    if (leaf.entitlement_id <= before) first.found(leaf.entitlement_id === before ? 'repeated' : 'order', at + 1)
    before = leaf.entitlement_id
    area += leaf.area_hundredths_m2
    areas.set(before, leaf.area_hundredths_m2)
  })
  if (roll.leaves.length !== roll.count) first.found('count', roll.leaves.length, roll.count)
  if (area !== roll.area_hundredths_m2) first.found('area', area / 100, roll.area_hundredths_m2 / 100)
  if (tree.root() !== roll.root) first.found('root')
  return { fault: first.fault, areas }
}

export interface BallotsRead {
  fault: Fault
  /** In the order of the file. */
  receipts: string[]
  /** Counted anew from the ballots. */
  totals: Bundle['totals']
}

const SECRET_LEAF = 'ballot_id,choice,nonce'
const OPEN_LEAF = 'area_hundredths_m2,ballot_id,choice,entitlement_id,nonce'
const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/

interface Ballot {
  ballot_id: string
  choice: string[]
  area: number
  entitlement_id: string
}

export function readBallots(bundle: Bundle, ballots: Json[], areas: Map<string, number>, step: Step): BallotsRead {
  const first = new First()
  const tree = new Tree()
  const receipts: string[] = []
  const ids = new Set<string>()
  const voters = new Set<string>()
  const tally = new Tally(bundle.vote.options)
  const isOpen = bundle.vote.mode === 'open'
  if (!isOpen && bundle.vote.mode !== 'secret') first.found('mode', bundle.vote.mode)
  ballots.forEach((leaf, at) => {
    step()
    const hash = leafHash(leaf)
    const receipt = hex(hash)
    const before = receipts[receipts.length - 1] ?? ''
    tree.add(hash)
    receipts.push(receipt)
    const ballot = ballotOf(leaf, isOpen)
    if (!ballot) return first.found('entry', at + 1)
    if (receipt <= before) first.found(receipt === before ? 'repeated' : 'order', at + 1)
    if (ids.has(ballot.ballot_id)) first.found('repeated', at + 1)
    ids.add(ballot.ballot_id)
    if (!isChoice(ballot.choice, bundle.vote)) return first.found('choice', at + 1)
    if (isOpen) {
      if (voters.has(ballot.entitlement_id)) first.found('votedTwice', at + 1)
      voters.add(ballot.entitlement_id)
      if (areas.get(ballot.entitlement_id) !== ballot.area)
        first.found(areas.has(ballot.entitlement_id) ? 'otherArea' : 'notOnRoll', at + 1)
    }
    tally.add(ballot)
  })
  if (ballots.length !== bundle.ballots_count) first.found('count', ballots.length, bundle.ballots_count)
  if (tree.root() !== bundle.ballots_root) first.found('root')
  return { fault: first.fault, receipts, totals: tally.totals }
}

/** Check the numbers of those who took part. */
export function participants({ ballots_count, participated, quarantined, roll }: Bundle): Fault {
  if (ballots_count < 0 || quarantined < 0 || ballots_count + quarantined !== participated)
    return ['participants', ballots_count + quarantined, participated]
  return participated > roll.count ? ['tooMany', participated, roll.count] : undefined
}

function ballotOf(leaf: Json, isOpen: boolean): Ballot | undefined {
  if (!isLeaf(leaf, isOpen ? OPEN_LEAF : SECRET_LEAF)) return undefined
  const { ballot_id, choice, nonce, area_hundredths_m2: area = 0, entitlement_id = '' } = leaf
  const isSound =
    UUID.test(String(ballot_id)) &&
    HASH.test(String(nonce)) &&
    isWhole(area) &&
    typeof entitlement_id === 'string' &&
    Array.isArray(choice) &&
    choice.every(each => typeof each === 'string')
  return isSound ? { ballot_id: String(ballot_id), choice: choice as string[], area, entitlement_id } : undefined
}

/** An empty choice is an invalid paper ballot. */
const isChoice = (choice: string[], { options, seats }: Bundle['vote']): boolean =>
  choice.length <= seats && new Set(choice).size === choice.length && choice.every(each => options.includes(each))

class Tally {
  readonly totals: Bundle['totals']

  constructor(options: string[]) {
    const nobody = (): Votes => ({ heads: 0, area_hundredths_m2: 0 })
    this.totals = {
      all: nobody(),
      options: Object.fromEntries(options.map(option => [option, nobody()])),
      invalid: nobody(),
    }
  }

  add({ choice, area }: Ballot): void {
    const { all, options, invalid } = this.totals
    for (const votes of [all, ...(choice.length ? choice.map(each => options[each]!) : [invalid])]) {
      votes.heads += 1
      votes.area_hundredths_m2 += area
    }
  }
}
