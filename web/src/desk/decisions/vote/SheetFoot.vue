<script setup lang="ts">
import { computed } from 'vue'
import type { VoteView } from '../../../api/types'
import Issuer from '../../../print/Issuer.vue'
import QrCode from '../../../ui/QrCode.vue'
import { t } from './words'

/** The end of a vote's posted sheet, kept on one page: its QR code, what is said about it, and the issuer. */
const props = defineProps<{
  vote: VoteView
  /** The digest of a result. A second code carries it to the page that recounts. */
  digest?: string
}>()
const recount = computed(() => `/recount/${props.vote.vote_id}#${props.digest}`)
</script>

<template>
  <div class="sheet-foot">
    <QrCode :to="`/public/votes/${vote.vote_id}`" />
    <p><slot /></p>
    <Issuer :community="vote.community" />
    <a v-if="digest" :href="recount"><QrCode :to="recount" />{{ t.scanToRecount }}</a>
  </div>
</template>

<style scoped>
.sheet-foot {
  display: grid;
  gap: 0 6mm;
  grid-template-columns: auto 1fr;
  margin-top: 4mm;
  break-inside: avoid;
}
svg {
  width: 36mm;
  height: 36mm;
  grid-row: span 2;
}
a {
  width: 32mm;
  color: inherit;
  font-size: 9pt;
  text-align: center;
  text-decoration: none;
  grid-area: 1 / 3 / span 2;
}
a svg {
  display: block;
  width: 32mm;
  height: 32mm;
  margin-bottom: 2mm;
}
</style>
