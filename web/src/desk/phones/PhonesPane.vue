<script setup lang="ts">
import { computed, ref } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { Todo } from '../../api/types'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import ConfirmPhoneForm from './ConfirmPhoneForm.vue'
import HolderLink from './HolderLink.vue'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** 号码核实: all changed numbers that await confirmation, since their holders come in any order. */
defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string] }>()

const query = useListQuery(url('/phones/changes', { pending: true }))
const changes = computed(() => query.data.value?.items ?? [])
const chosen = ref<(typeof changes.value)[number]>()
const notice = ref('')

async function onConfirmed() {
  chosen.value = undefined
  notice.value = t.confirmed
  await query.refresh()
  if (!changes.value.length) emit('done', t.confirmed)
}
</script>

<template>
  <PageLayout :heading="t.toConfirm" narrow>
    <template #meta>{{ t.toConfirmHow }}</template>
    <div>
      <p role="status">{{ notice }}</p>
      <Listing :query="query" :empty="!changes.length" :empty-text="t.nothing">
        <ol>
          <li v-for="change in changes" :key="change.change_id">
            <div>
              <HolderLink :person="change.person" />
              <PhoneChange :change="change" />
            </div>
            <button type="button" class="button" @click="chosen = change">{{ t.check }}</button>
          </li>
        </ol>
      </Listing>
      <Sheet v-if="chosen" :model-value="true" :title="chosen.person.name" @update:model-value="chosen = undefined">
        <ConfirmPhoneForm :person-id="chosen.person.person_id" @done="onConfirmed" />
      </Sheet>
    </div>
  </PageLayout>
</template>

<style scoped>
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-4);
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--hair);
}
</style>
