<script setup lang="ts">
import { computed, ref } from 'vue'
import type { RevealView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** Who has seen personal data unmasked, when and why; the latest first. */
const props = defineProps<{ looks: readonly RevealView[]; withFields?: boolean }>()

const FIRST = 3
const showsAll = ref(false)
const shown = computed(() => (showsAll.value ? props.looks : props.looks.slice(0, FIRST)))
</script>

<template>
  <PageSection v-if="looks.length" :heading="t.seen">
    <template v-if="shown.length < looks.length" #end>
      <button type="button" class="button plain" @click="showsAll = true">{{ t.all }}</button>
    </template>
    <ol class="register-log">
      <li v-for="(each, index) in shown" :key="index">
        <p>{{ each.name }}</p>
        <MetaLine :parts="[formatDateTime(each.at), localized(each.stock_reason) || each.reason]" />
        <p v-if="withFields" class="soft">{{ each.fields.map(field => t.fields[field] ?? field).join(t.comma) }}</p>
      </li>
    </ol>
  </PageSection>
</template>
