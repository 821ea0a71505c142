<script setup lang="ts">
import { Lock } from '@lucide/vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import type { Bulletin, ChangedResults } from '../../api/types'
import { figureWords } from '../../district/figures'
import { hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Fold from '../../ui/Fold.vue'
import Tag from '../../ui/Tag.vue'
import { formatRateWithCounts, nameInBulletin, RATES, REST } from './figures'
import { t } from './words'

/** Freezes or unfreezes a past month's figures. Shows who did so, and what has changed since. */
const props = defineProps<{ bulletin: Bulletin; refresh: () => Promise<void> }>()

const action = useAction()
const toggle = (options: { as_before?: true } = {}) =>
  action.run(async () => {
    const { frozen_at: frozenAt, since: month } = props.bulletin
    // Reload after a refusal too, because somebody else may have changed the state first.
    await api.post(frozenAt ? '/figures/unfreezing' : '/figures/freezing', { month, ...options }).finally(props.refresh)
  })

const nameOf = (row: ChangedResults): string =>
  ({ '*': t.district, [REST]: figureWords.rest.department })[row.code] ?? nameInBulletin(row)
const listDifferences = ({ code, was, now }: ChangedResults): string[] =>
  [
    [code === '*' ? figureWords.names.reported : t.led, was.reported, now.reported],
    ...RATES.map(rate => [figureWords.names[rate], formatRateWithCounts(was[rate]), formatRateWithCounts(now[rate])]),
  ].flatMap(([name, from, to]) => (from === to ? [] : `${name} ${from} → ${to}`))
</script>

<template>
  <section class="stack">
    <h3>
      <Tag :tone="bulletin.frozen_at ? 'good' : 'wait'">{{ bulletin.frozen_at ? t.frozen : t.notFrozen }}</Tag>
    </h3>
    <p class="soft">{{ bulletin.frozen_at ? t.frozenHow : t.freezeHow }}</p>
    <div v-if="hasRole('inspector')" class="wrap">
      <button type="button" class="button" :disabled="action.busy" @click="toggle()">
        <Lock v-if="!bulletin.frozen_at" />
        {{ bulletin.frozen_at ? t.unfreeze : t.freeze }}
      </button>
      <button
        v-if="!bulletin.frozen_at && bulletin.freezes?.length"
        type="button"
        class="button"
        :disabled="action.busy"
        @click="toggle({ as_before: true })"
      >
        {{ t.restore }}
      </button>
    </div>
    <ErrorMessage :error="action.error" />
    <Fold v-if="bulletin.changes?.length" :label="t.changes(bulletin.changes.length)">
      <p class="soft">{{ t.changesHow }}</p>
      <div v-for="row in bulletin.changes" :key="row.code">
        <b>{{ nameOf(row) }}</b>
        <p v-for="line in listDifferences(row)" :key="line" class="soft">{{ line }}</p>
      </div>
    </Fold>
    <p v-else-if="bulletin.frozen_at" class="soft">{{ t.noChanges }}</p>
    <ul v-if="bulletin.freezes?.length" class="soft">
      <li v-for="{ at, frozen, by_name } in bulletin.freezes" :key="at">
        {{ formatDateTime(at) }} {{ t.frozenBy(by_name ?? '', frozen) }}
      </li>
    </ul>
  </section>
</template>
