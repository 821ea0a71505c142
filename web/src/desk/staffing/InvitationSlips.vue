<script setup lang="ts">
import { computed } from 'vue'
import type { InvitationSlip } from '../../api/types'
import { district, readDistrict } from '../../district/district'
import { formatDateTime } from '../../time/format'
import { usePageClass } from '../../ui/pageClass'
import { nameOf, words } from '../../words/words'
import { t as accounts } from '../words'
import { formatPost } from './slips'

/** Invitation slips on paper, eight to a sheet, with those of one place together. */
const { slips } = defineProps<{ slips: InvitationSlip[] }>()
usePageClass('has-slips')
// The slips are usable without the district's name.
readDistrict().catch(() => null)

const SLIPS_PER_SHEET = 8
const sortKey = ({ appointments: [first] }: InvitationSlip) =>
  `${first?.community ?? ''} ${first?.department ?? ''} ${first?.grid ?? ''}`
const sheets = computed(() => {
  const sorted = [...slips].sort((a, b) => sortKey(a).localeCompare(sortKey(b)))
  return Array.from({ length: Math.ceil(sorted.length / SLIPS_PER_SHEET) }, (_, n) =>
    sorted.slice(n * SLIPS_PER_SHEET, (n + 1) * SLIPS_PER_SHEET),
  )
})
</script>

<template>
  <Teleport to="body">
    <div class="invitation-slips">
      <div v-for="(sheet, number) in sheets" :key="number" class="leaf">
        <section v-for="slip in sheet" :key="slip.account_id">
          <div>
            <p>{{ district ? nameOf(district) : '' }} {{ words.qiaotou }} · {{ accounts.slip }}</p>
            <h3>{{ slip.display_name }}</h3>
            <p>{{ slip.appointments.map(formatPost).join(' / ') }}</p>
            <p>
              {{ accounts.login }}
              <strong>{{ slip.login }}</strong>
            </p>
          </div>
          <img :src="slip.qr" alt="" width="120" height="120" />
          <p class="whole">{{ accounts.slipHow }} {{ accounts.validUntil(formatDateTime(slip.expires_at)) }}</p>
          <p class="whole link">{{ slip.link }}</p>
        </section>
      </div>
    </div>
  </Teleport>
</template>

<style scoped>
.invitation-slips {
  display: none;
}
@media print {
  .invitation-slips {
    display: block;
    background: #fff;
    color: #000;
    font-size: 9pt;
    line-height: 1.4;
  }
  .leaf {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }
  .leaf + .leaf {
    break-before: page;
  }
  section {
    display: grid;
    align-content: start;
    min-height: 62mm;
    padding: 4mm;
    border: 1px dashed #000;
    break-inside: avoid;
    gap: 1mm 2mm;
    grid-template-columns: minmax(0, 1fr) 32mm;
    overflow-wrap: anywhere;
  }
  h3 {
    margin: 1mm 0;
    font-size: 15pt;
  }
  strong {
    font-size: 12pt;
  }
  img {
    width: 32mm;
    height: 32mm;
  }
  .whole {
    grid-column: 1 / -1;
  }
  .link {
    font:
      7pt / 1.3 ui-monospace,
      Menlo,
      Consolas,
      monospace;
  }
}
</style>

<style>
@media print {
  @page {
    size: A4;
    margin: 15mm;
  }
  .has-slips body > :not(.invitation-slips) {
    display: none;
  }
  .has-slips .invitation-slips,
  .has-slips .invitation-slips * {
    visibility: visible;
  }
}
</style>
